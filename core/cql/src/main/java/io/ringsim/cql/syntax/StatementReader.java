package io.ringsim.cql.syntax;

import io.ringsim.cql.grammar.CqlBaseVisitor;
import io.ringsim.cql.grammar.CqlParser;
import io.ringsim.cql.grammar.CqlParser.StatementContext;
import io.ringsim.cql.syntax.Statement.Change;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Converts data statements from the parse tree, and delegates all other statements to {@link SchemaReader} and
 * {@link RoleReader}.
 */
final class StatementReader extends CqlBaseVisitor<Statement> {
    private final TermReader terms = new TermReader();
    private final RelationReader relations = new RelationReader(terms);
    private final SchemaReader schema = new SchemaReader();

    Statement read(StatementContext statement) {
        if (statement.role() != null) {
            return new RoleReader().visit(statement.role());
        }
        var only = statement.getChild(0);
        var read = (@Nullable Statement) visit(only);
        return read == null ? schema.visit(only) : read;
    }

    @Override
    public Statement visitSelect(CqlParser.SelectContext select) {
        return new Statement.Select(
                NameReader.of(select.table),
                select.JSON() != null,
                select.DISTINCT() != null,
                select.selection().selector().stream()
                        .map(selector -> new Statement.Selector(
                                terms.read(selector.term()),
                                Optional.ofNullable((CqlParser.@Nullable NameContext) selector.name())
                                        .map(NameReader::of)))
                        .toList(),
                relations.read(select.where()),
                select.term().stream().map(terms::read).toList(),
                select.ordering().stream().map(this::ordering).toList(),
                terms.optional(select.perPartition),
                terms.optional(select.limit),
                select.ALLOW() != null);
    }

    private Statement.Ordering ordering(CqlParser.OrderingContext ordering) {
        return new Statement.Ordering(
                NameReader.of(ordering.name()),
                ordering.DESC() != null,
                ordering.ANN() == null ? Optional.empty() : Optional.of(terms.value(ordering.term())));
    }

    @Override
    public Statement visitInsert(CqlParser.InsertContext insert) {
        return new Statement.Insert(
                NameReader.of(insert.table),
                NameReader.of(insert.names()),
                terms.values(insert.term()),
                insert.IF() != null,
                using(insert.using()));
    }

    @Override
    public Statement visitInsertJson(CqlParser.InsertJsonContext insert) {
        var json = insert.json();
        return new Statement.InsertJson(
                NameReader.of(insert.table),
                json.marker() != null
                        ? TermReader.marker(json.marker())
                        : new Term.Literal(Term.Kind.STRING, NameReader.unquoted(json.getText())),
                insert.UNSET() != null,
                insert.IF() != null,
                using(insert.using()));
    }

    private Statement.Using using(CqlParser.@Nullable UsingContext using) {
        var read = Statement.Using.NONE;
        for (var attribute : using == null ? List.<CqlParser.AttributeContext>of() : using.attribute()) {
            var value = terms.optional(attribute.count());
            read = attribute.TTL() != null
                    ? new Statement.Using(read.timestamp(), value)
                    : new Statement.Using(value, read.ttl());
        }
        return read;
    }

    @Override
    public Statement visitUpdate(CqlParser.UpdateContext update) {
        return new Statement.Update(
                NameReader.of(update.table),
                using(update.using()),
                update.assignment().stream().map(this::assignment).toList(),
                relations.read(update.where()),
                relations.read(update.condition()));
    }

    private Statement.Assignment assignment(CqlParser.AssignmentContext assignment) {

        if (assignment instanceof CqlParser.AssignsContext assigns) {
            return assignment(NameReader.of(assigns.name()), assigns.term());
        } else if (assignment instanceof CqlParser.AddsNegativeContext adds) {
            checkSameColumn(adds.name(0), adds.name(1));
            return whole(
                    adds.name(0),
                    Change.ADD,
                    new Term.Literal(Term.Kind.INTEGER, adds.INTEGER().getText()));
        } else if (assignment instanceof CqlParser.AddsContext adds) {
            var change = adds.getChild(1).getText().equals("+=") ? Change.ADD : Change.SUBTRACT;
            return whole(adds.name(), change, terms.value(adds.term()));
        } else if (assignment instanceof CqlParser.AssignsElementContext element) {
            return new Statement.Assignment(
                    NameReader.of(element.name()),
                    relations.part(element.key, null),
                    Change.SET,
                    terms.value(element.value));
        }
        var field = (CqlParser.AssignsFieldContext) assignment;
        return new Statement.Assignment(
                NameReader.of(field.name(0)), relations.part(null, field.field), Change.SET, terms.value(field.term()));
    }

    private static void checkSameColumn(CqlParser.NameContext column, CqlParser.NameContext other) {
        if (!NameReader.of(column).equals(NameReader.of(other))) {
            throw new SyntaxError("Only expressions of the form X = X - <value> are supported.");
        }
    }

    private static Statement.Assignment whole(CqlParser.NameContext column, Change change, Term value) {
        return new Statement.Assignment(NameReader.of(column), Relation.Part.ALL, change, value);
    }

    /**
     * Classifies an assignment: {@code c = c + x} adds, {@code c = c - x} subtracts, {@code c = x + c} prepends, and
     * any other form sets the column.
     */
    private Statement.Assignment assignment(String column, CqlParser.TermContext value) {
        var term = terms.read(value);
        if (term instanceof Term.Operation operation && operation.left() instanceof Term.ColumnRef left) {
            if (left.name().equals(column) && "+-".indexOf(operation.operator()) >= 0) {
                var change = operation.operator() == '+' ? Change.ADD : Change.SUBTRACT;
                return new Statement.Assignment(column, Relation.Part.ALL, change, operation.right());
            }
            throw new SyntaxError(
                    "Only expressions of the form X = X " + operation.operator() + "<value> are supported.");
        }
        if (term instanceof Term.Operation operation && operation.right() instanceof Term.ColumnRef right) {
            if (right.name().equals(column) && operation.operator() == '+') {
                return new Statement.Assignment(column, Relation.Part.ALL, Change.PREPEND, operation.left());
            }
            throw new SyntaxError("Only expressions of the form X = <value> + X are supported.");
        }
        return new Statement.Assignment(column, Relation.Part.ALL, Change.SET, terms.value(value));
    }

    @Override
    public Statement visitDelete(CqlParser.DeleteContext delete) {
        return new Statement.Delete(
                NameReader.of(delete.table),
                using(delete.using()),
                delete.deletion().stream()
                        .map(deletion -> new Statement.Deletion(
                                NameReader.of(deletion.name(0)), relations.part(deletion.term(), deletion.field)))
                        .toList(),
                relations.read(delete.where()),
                relations.read(delete.condition()));
    }

    @Override
    public Statement visitBatch(CqlParser.BatchContext batch) {
        return new Statement.Batch(
                kindOf(batch),
                using(batch.using()),
                batch.write().stream()
                        .map(write -> (Statement.Write) visit(write))
                        .toList());
    }

    private static Statement.BatchKind kindOf(CqlParser.BatchContext batch) {
        if (batch.UNLOGGED() != null) {
            return Statement.BatchKind.UNLOGGED;
        }
        return batch.COUNTER() != null ? Statement.BatchKind.COUNTER : Statement.BatchKind.LOGGED;
    }

    @Override
    public Statement visitTruncate(CqlParser.TruncateContext truncate) {
        return new Statement.Truncate(NameReader.of(truncate.qualifiedName()));
    }

    @Override
    public Statement visitUse(CqlParser.UseContext use) {
        return new Statement.Use(NameReader.of(use.name()));
    }
}
