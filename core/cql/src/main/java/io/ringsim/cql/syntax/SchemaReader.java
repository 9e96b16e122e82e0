package io.ringsim.cql.syntax;

import io.ringsim.cql.grammar.CqlBaseVisitor;
import io.ringsim.cql.grammar.CqlParser;
import io.ringsim.cql.grammar.CqlParser.ColumnContext;
import io.ringsim.cql.grammar.CqlParser.IfExistsContext;
import io.ringsim.cql.grammar.CqlParser.IfNotExistsContext;
import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.syntax.Statement.Describe.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.antlr.v4.runtime.Token;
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
                NameReader.read(create.name()), isPresent(create.ifNotExists()), NameReader.read(create.property()));
    }

    @Override
    public Statement visitAlterKeyspace(CqlParser.AlterKeyspaceContext alter) {
        return new Statement.AlterKeyspace(
                NameReader.read(alter.name()), isPresent(alter.ifExists()), NameReader.read(alter.property()));
    }

    @Override
    public Statement visitDropKeyspace(CqlParser.DropKeyspaceContext drop) {
        return new Statement.DropKeyspace(NameReader.read(drop.name()), isPresent(drop.ifExists()));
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
                NameReader.read(create.qualifiedName()),
                isPresent(create.ifNotExists()),
                columns,
                keys,
                readClusteringOrder(create),
                create.tableProperty().stream().anyMatch(property -> property.COMPACT() != null),
                readTableProperties(create));
    }

    private static List<Statement.Ordering> readClusteringOrder(CqlParser.CreateTableContext create) {
        return create.tableProperty().stream()
                .flatMap(property -> property.clusteringOrder().stream())
                .map(order ->
                        new Statement.Ordering(NameReader.read(order.name()), order.DESC() != null, Optional.empty()))
                .toList();
    }

    private static Statement.Properties readTableProperties(CqlParser.CreateTableContext create) {
        return NameReader.read(create.tableProperty().stream()
                .map(property -> (CqlParser.@Nullable PropertyContext) property.property())
                .filter(Objects::nonNull)
                .toList());
    }

    private static Statement.PrimaryKey primaryKey(CqlParser.PrimaryKeyContext key) {
        var names = key.name().stream().map(NameReader::read).toList();
        // Without a partition key in parentheses, the first name is the partition key.
        return key.partitionKey == null
                ? new Statement.PrimaryKey(names.subList(0, 1), names.subList(1, names.size()))
                : new Statement.PrimaryKey(NameReader.read(key.partitionKey), names);
    }

    private static Statement.ColumnSpec column(ColumnContext column) {
        if (column.mask() != null) {
            throw UnsupportedFeature.MASKS.error();
        }
        return new Statement.ColumnSpec(
                NameReader.read(column.name()), NameReader.read(column.type()), column.STATIC() != null);
    }

    @Override
    public Statement visitAlterTable(CqlParser.AlterTableContext alter) {
        return new Statement.AlterTable(
                NameReader.read(alter.qualifiedName()), isPresent(alter.ifExists()), alteration(alter.alteration()));
    }

    private static Statement.Alteration alteration(CqlParser.AlterationContext alteration) {
        return switch (alteration) {
            case CqlParser.AddsColumnsContext adds ->
                new Statement.AddColumns(
                        isPresent(adds.ifNotExists()),
                        adds.column().stream().map(SchemaReader::column).toList());
            case CqlParser.DropsColumnsContext drops ->
                new Statement.DropColumns(
                        isPresent(drops.ifExists()),
                        drops.names() == null ? List.of(NameReader.read(drops.name())) : NameReader.read(drops.names()),
                        Optional.ofNullable((@Nullable TerminalNode) drops.INTEGER())
                                .map(SchemaReader::timestamp));
            case CqlParser.RenamesColumnsContext renames ->
                new Statement.RenameColumns(isPresent(renames.ifExists()), renamings(renames.renaming()));
            case CqlParser.ChangesPropertiesContext changes ->
                new Statement.ChangeProperties(NameReader.read(changes.property()));
            case CqlParser.AltersColumnContext alters when alters.TYPE() != null -> new Statement.ChangeType();
            default ->
                throw alteration instanceof CqlParser.AltersColumnContext
                        ? UnsupportedFeature.MASKS.error()
                        : CqlError.unsupported("ALTER TABLE ... DROP COMPACT STORAGE");
        };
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
                .map(renaming ->
                        new Statement.Renaming(NameReader.read(renaming.name(0)), NameReader.read(renaming.to)))
                .toList();
    }

    @Override
    public Statement visitDropTable(CqlParser.DropTableContext drop) {
        return new Statement.DropTable(NameReader.read(drop.qualifiedName()), isPresent(drop.ifExists()));
    }

    @Override
    public Statement visitCreateType(CqlParser.CreateTypeContext create) {
        return new Statement.CreateType(
                NameReader.read(create.qualifiedName()),
                isPresent(create.ifNotExists()),
                create.typeField().stream().map(SchemaReader::field).toList());
    }

    private static Statement.ColumnSpec field(CqlParser.TypeFieldContext field) {
        return new Statement.ColumnSpec(
                NameReader.read(field.name()), NameReader.read(field.type()), /* isStatic= */ false);
    }

    @Override
    public Statement visitAlterType(CqlParser.AlterTypeContext alter) {
        var alteration = typeAlteration(alter);
        return new Statement.AlterType(
                NameReader.read(alter.qualifiedName()),
                alter.ifExists().stream().anyMatch(clause -> !followsTypeName(clause, alter)),
                alteration);
    }

    private static Statement.Alteration typeAlteration(CqlParser.AlterTypeContext alter) {
        if (alter.typeField() != null) {
            return new Statement.AddColumns(isPresent(alter.ifNotExists()), List.of(field(alter.typeField())));
        } else if (alter.RENAME() != null) {
            boolean ifFieldExists = alter.ifExists().stream().anyMatch(clause -> followsTypeName(clause, alter));
            return new Statement.RenameColumns(ifFieldExists, renamings(alter.renaming()));
        }
        return new Statement.ChangeType();
    }

    /** An IF EXISTS before the type name refers to the type, and one after it refers to the renamed fields. */
    private static boolean followsTypeName(IfExistsContext clause, CqlParser.AlterTypeContext alter) {
        return clause.getStart().getStartIndex()
                > alter.qualifiedName().getStart().getStartIndex();
    }

    @Override
    public Statement visitDropType(CqlParser.DropTypeContext drop) {
        return new Statement.DropType(NameReader.read(drop.qualifiedName()), isPresent(drop.ifExists()));
    }

    @Override
    public Statement visitCreateIndex(CqlParser.CreateIndexContext create) {
        var using = create.STRING() == null
                ? ""
                : NameReader.unquote(create.STRING().getText());
        if (using.matches("(?i)sasi|.*SASIIndex")) {
            throw UnsupportedFeature.SASI.error();
        } else if (create.indexTarget().size() != 1) {
            throw new SyntaxError("An index on multiple columns is not supported");
        }
        var target = create.indexTarget(0);
        // A target such as keys(tags) has several children, of which the first is the function name.
        var part = target.getChildCount() > 1 ? NameReader.lowerCaseText(target.getChild(0)) : "";
        return new Statement.CreateIndex(
                Optional.ofNullable((CqlParser.@Nullable QualifiedNameContext) create.index)
                        .map(NameReader::read),
                isPresent(create.ifNotExists()),
                NameReader.read(create.table),
                NameReader.read(target.name()),
                part,
                create.CUSTOM() != null,
                using,
                NameReader.read(create.property()));
    }

    @Override
    public Statement visitDropIndex(CqlParser.DropIndexContext drop) {
        return new Statement.DropIndex(NameReader.read(drop.qualifiedName()), isPresent(drop.ifExists()));
    }

    @Override
    public Statement visitDropFunction(CqlParser.DropFunctionContext drop) {
        var signature = drop.signature() == null
                ? ""
                : drop.signature().type().stream()
                        .map(type -> NameReader.read(type).toString())
                        .collect(Collectors.joining(", ", "(", ")"));
        return new Statement.DropFunction(
                NameReader.read(drop.qualifiedName()), signature, drop.AGGREGATE() != null, isPresent(drop.ifExists()));
    }

    @Override
    public Statement visitDropView(CqlParser.DropViewContext drop) {
        return new Statement.DropView(NameReader.read(drop.qualifiedName()), isPresent(drop.ifExists()));
    }

    @Override
    public Statement visitDescribe(CqlParser.DescribeContext describe) {
        var described = describe.described();
        Optional<QualifiedName> name = switch (described) {
            case CqlParser.DescribesKeyspaceContext keyspace
            when keyspace.name() != null ->
                Optional.of(new QualifiedName(Optional.empty(), NameReader.read(keyspace.name())));
            case CqlParser.DescribesOneContext one -> Optional.of(NameReader.read(one.qualifiedName()));
            case CqlParser.DescribesAnyContext any -> Optional.of(NameReader.read(any.qualifiedName()));
            default -> Optional.empty();
        };
        var target = described instanceof CqlParser.DescribesAnyContext ? Target.ANY : target(described.getStart());
        return new Statement.Describe(target, name, describe.INTERNALS() != null);
    }

    private static Target target(Token keyword) {
        return switch (keyword.getType()) {
            case CqlParser.FULL -> Target.FULL_SCHEMA;
            case CqlParser.ONLY -> Target.ONLY_KEYSPACE;
            case CqlParser.COLUMNFAMILY -> Target.TABLE;
            case CqlParser.MATERIALIZED -> Target.MATERIALIZED_VIEW;
            default -> Target.valueOf(keyword.getText().toUpperCase(Locale.ROOT));
        };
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
