ringsim: 1
description: One of four nodes leaves. The table has shards of about 1 MiB.
profile: "5.0"
ring:
  datacenters:
    datacenter1:
      nodes:
        n1: { tokens: [-7943687153888113432, -3133337194646213998, 1213954988951179863, 4104999370335254701] }
        n2: { tokens: [-5805753838669491675, -1201207335269594697, 2498863602899657440, 6948580503440224853] }
        n3: { tokens: [-7064037018893809258, -4339670280345650498, 5274987465753122571, 8898560662470005816] }
        n4: { tokens: [-1766911707704766819, -175375850107087063, 3181063976413959667, 7973399618646312019] }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, datacenter1: 2 }
    tables:
      ucs: { data_per_node: 0B, min_sstable_size: 50KiB, compaction: UCS, sstable_size: 1MiB }
model:
  ring_delay: 10s
  stream_throughput_outbound: 256KiB/s
  entire_sstable_stream_throughput_outbound: 256KiB/s
  compaction_throughput: 6MiB/s
timeline:
  - { at: 1s, do: decommission, node: n4 }
