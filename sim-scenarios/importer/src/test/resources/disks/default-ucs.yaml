default_compaction:
  class_name: UnifiedCompactionStrategy
