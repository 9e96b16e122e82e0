package io.ringsim.cql.syntax;

import io.ringsim.cql.grammar.CqlBaseVisitor;
import io.ringsim.cql.grammar.CqlParser;
import io.ringsim.cql.grammar.CqlParser.ColumnContext;
import io.ringsim.cql.grammar.CqlParser.IfExistsContext;
import io.ringsim.cql.grammar.CqlParser.IfNotExistsContext;
import io.ringsim.cql.response.CqlError;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.jspecify.annotations.Nullable;

/** Converts schema statements from the parse tree. */
final class SchemaReader extends CqlBaseVisitor<Statement> {
    private static boolean isPresent(@Nullable IfExistsContext ifExists) {
        return ifExists != null;
    }

    private static boolean isPresent(@Nullable IfNotExistsContext ifNotExists) {
        return ifNotExists != null;
    }

    @Override
    public Statement visitCreateKeyspace(CqlParser.CreateKeyspaceContext create) {
        return new Statement.CreateKeyspace(
                NameReader.of(create.name()), isPresent(create.ifNotExists()), NameReader.of(create.property()));
    }

    @Override
    public Statement visitAlterKeyspace(CqlParser.AlterKeyspaceContext alter) {
        return new Statement.AlterKeyspace(
                NameReader.of(alter.name()), isPresent(alter.ifExists()), NameReader.of(alter.property()));
    }

    @Override
    public Statement visitDropKeyspace(CqlParser.DropKeyspaceContext drop) {
        return new Statement.DropKeyspace(NameReader.of(drop.name()), isPresent(drop.ifExists()));
    }

    @Override
    public Statement visitCreateTable(CqlParser.CreateTableContext create) {
        var columns = new ArrayList<Statement.ColumnSpec>();
        var keys = new ArrayList<Statement.PrimaryKey>();
        for (var element : create.tableElement()) {
            if (element instanceof CqlParser.TableColumnContext tableColumn) {
                var column = column(tableColumn.column());
                columns.add(column);
                if (tableColumn.PRIMARY() != null) {
                    keys.add(new Statement.PrimaryKey(List.of(column.name()), List.of()));
                }
            } else if (element instanceof CqlParser.PrimaryKeyContext key) {
                keys.add(primaryKey(key));
            }
        }
        return new Statement.CreateTable(
                NameReader.of(create.qualifiedName()),
                isPresent(create.ifNotExists()),
                columns,
                keys,
                create.tableProperty().stream()
                        .flatMap(property -> property.clusteringOrder().stream())
                        .map(order -> new Statement.Ordering(
                                NameReader.of(order.name()), order.DESC() != null, Optional.empty()))
                        .toList(),
                create.tableProperty().stream().anyMatch(property -> property.COMPACT() != null),
                NameReader.of(create.tableProperty().stream()
                        .map(property -> (CqlParser.@Nullable PropertyContext) property.property())
                        .filter(Objects::nonNull)
                        .toList()));
    }

    private static Statement.PrimaryKey primaryKey(CqlParser.PrimaryKeyContext key) {
        var names = key.name().stream().map(NameReader::of).toList();
        return key.partitionKey == null
                ? new Statement.PrimaryKey(names.subList(0, 1), names.subList(1, names.size()))
                : new Statement.PrimaryKey(NameReader.of(key.partitionKey), names);
    }

    private static Statement.ColumnSpec column(ColumnContext column) {
        if (column.mask() != null) {
            throw UnsupportedFeature.MASKS.error();
        }
        return new Statement.ColumnSpec(
                NameReader.of(column.name()), NameReader.of(column.type()), column.STATIC() != null);
    }

    @Override
    public Statement visitAlterTable(CqlParser.AlterTableContext alter) {
        return new Statement.AlterTable(
                NameReader.of(alter.qualifiedName()), isPresent(alter.ifExists()), alteration(alter.alteration()));
    }

    private static Statement.Alteration alteration(CqlParser.AlterationContext alteration) {
        if (alteration instanceof CqlParser.AddsColumnsContext adds) {
            return new Statement.AddColumns(
                    isPresent(adds.ifNotExists()),
                    adds.column().stream().map(SchemaReader::column).toList());
        } else if (alteration instanceof CqlParser.DropsColumnsContext drops) {
            return new Statement.DropColumns(
                    isPresent(drops.ifExists()),
                    drops.names() == null ? List.of(NameReader.of(drops.name())) : NameReader.of(drops.names()),
                    Optional.ofNullable((@Nullable TerminalNode) drops.INTEGER())
                            .map(SchemaReader::timestamp));
        } else if (alteration instanceof CqlParser.RenamesColumnsContext renames) {
            return new Statement.RenameColumns(isPresent(renames.ifExists()), renamings(renames.renaming()));
        } else if (alteration instanceof CqlParser.ChangesPropertiesContext changes) {
            return new Statement.ChangeProperties(NameReader.of(changes.property()));
        } else if (alteration instanceof CqlParser.AltersColumnContext alters && alters.TYPE() != null) {
            return new Statement.ChangeType();
        }
        throw alteration instanceof CqlParser.AltersColumnContext
                ? UnsupportedFeature.MASKS.error()
                : CqlError.unsupported("ALTER TABLE ... DROP COMPACT STORAGE");
    }

    private static long timestamp(TerminalNode integer) {
        try {
            return Long.parseLong(integer.getText());
        } catch (NumberFormatException e) {
            throw CqlError.invalid(String.valueOf(e.getMessage()), e);
        }
    }

    private static List<Statement.Renaming> renamings(List<CqlParser.RenamingContext> renamings) {
        return renamings.stream()
                .map(renaming -> new Statement.Renaming(NameReader.of(renaming.name(0)), NameReader.of(renaming.to)))
                .toList();
    }

    @Override
    public Statement visitDropTable(CqlParser.DropTableContext drop) {
        return new Statement.DropTable(NameReader.of(drop.qualifiedName()), isPresent(drop.ifExists()));
    }

    @Override
    public Statement visitCreateType(CqlParser.CreateTypeContext create) {
        return new Statement.CreateType(
                NameReader.of(create.qualifiedName()),
                isPresent(create.ifNotExists()),
                create.typeField().stream().map(SchemaReader::field).toList());
    }

    private static Statement.ColumnSpec field(CqlParser.TypeFieldContext field) {
        return new Statement.ColumnSpec(NameReader.of(field.name()), NameReader.of(field.type()), false);
    }

    @Override
    public Statement visitAlterType(CqlParser.AlterTypeContext alter) {
        var alteration = typeAlteration(alter);
        return new Statement.AlterType(
                NameReader.of(alter.qualifiedName()),
                isAfter(alter.ifExists(), alter.qualifiedName(), false),
                alteration);
    }

    private static Statement.Alteration typeAlteration(CqlParser.AlterTypeContext alter) {
        if (alter.typeField() != null) {
            return new Statement.AddColumns(isPresent(alter.ifNotExists()), List.of(field(alter.typeField())));
        } else if (alter.RENAME() != null) {
            return new Statement.RenameColumns(
                    isAfter(alter.ifExists(), alter.qualifiedName(), true), renamings(alter.renaming()));
        }
        return new Statement.ChangeType();
    }

    /**
     * Returns true if an IF EXISTS clause appears on the given side of the type name: after it if {@code isAfter},
     * otherwise before it.
     */
    private static boolean isAfter(
            List<CqlParser.IfExistsContext> clauses, CqlParser.QualifiedNameContext name, boolean isAfter) {
        return clauses.stream()
                .anyMatch(clause ->
                        clause.getStart().getStartIndex() > name.getStart().getStartIndex() == isAfter);
    }

    @Override
    public Statement visitDropType(CqlParser.DropTypeContext drop) {
        return new Statement.DropType(NameReader.of(drop.qualifiedName()), isPresent(drop.ifExists()));
    }

    @Override
    public Statement visitCreateIndex(CqlParser.CreateIndexContext create) {
        var using = create.STRING() == null
                ? ""
                : NameReader.unquoted(create.STRING().getText());
        if (using.matches("(?i)sasi|.*SASIIndex")) {
            throw UnsupportedFeature.SASI.error();
        } else if (create.indexTarget().size() != 1) {
            throw new SyntaxError("An index on multiple columns is not supported");
        }
        var target = create.indexTarget(0);
        return new Statement.CreateIndex(
                Optional.ofNullable((CqlParser.@Nullable QualifiedNameContext) create.index)
                        .map(NameReader::of),
                isPresent(create.ifNotExists()),
                NameReader.of(create.table),
                NameReader.of(target.name()),
                target.getChildCount() > 1 ? NameReader.lower(target.getChild(0)) : "",
                create.CUSTOM() != null,
                using,
                NameReader.of(create.property()));
    }

    @Override
    public Statement visitDropIndex(CqlParser.DropIndexContext drop) {
        return new Statement.DropIndex(NameReader.of(drop.qualifiedName()), isPresent(drop.ifExists()));
    }

    @Override
    public Statement visitDropFunction(CqlParser.DropFunctionContext drop) {
        var signature = drop.signature() == null
                ? ""
                : drop.signature().type().stream()
                        .map(type -> NameReader.of(type).toString())
                        .collect(Collectors.joining(", ", "(", ")"));
        return new Statement.DropFunction(
                NameReader.of(drop.qualifiedName()), signature, drop.AGGREGATE() != null, isPresent(drop.ifExists()));
    }

    @Override
    public Statement visitDropView(CqlParser.DropViewContext drop) {
        return new Statement.DropView(NameReader.of(drop.qualifiedName()), isPresent(drop.ifExists()));
    }

    @Override
    public Statement visitDescribe(CqlParser.DescribeContext describe) {
        var described = describe.described();
        boolean internals = describe.INTERNALS() != null;
        if (described instanceof CqlParser.DescribesOneContext describesOne) {
            var kind = describesOne.tableWord() != null ? "table" : NameReader.lower(describesOne.getChild(0));
            return new Statement.Describe(
                    kind, Optional.of(NameReader.of(describesOne.qualifiedName())), false, internals);
        } else if (described instanceof CqlParser.DescribesSchemaContext schema && schema.FULL() != null) {
            return new Statement.Describe("full schema", Optional.empty(), false, internals);
        } else if (described instanceof CqlParser.DescribesAnyContext describesAny) {
            return new Statement.Describe(
                    "any", Optional.of(NameReader.of(describesAny.qualifiedName())), false, internals);
        } else if (described instanceof CqlParser.DescribesKeyspaceContext keyspace) {
            return new Statement.Describe(
                    "keyspace",
                    Optional.ofNullable((CqlParser.@Nullable NameContext) keyspace.name())
                            .map(name -> new QualifiedName(Optional.empty(), NameReader.of(name))),
                    keyspace.ONLY() != null,
                    internals);
        }
        return new Statement.Describe(
                NameReader.lower(described.getChild(described.getChildCount() - 1)),
                Optional.empty(),
                false,
                internals);
    }

    @Override
    public Statement visitUnsupported(CqlParser.UnsupportedContext unsupported) {
        var feature = switch (unsupported.feature.getType()) {
            case CqlParser.TRIGGER -> UnsupportedFeature.TRIGGERS;
            case CqlParser.FUNCTION -> UnsupportedFeature.FUNCTIONS;
            case CqlParser.AGGREGATE -> UnsupportedFeature.AGGREGATES;
            default -> UnsupportedFeature.VIEWS;
        };
        throw feature.error();
    }
}
