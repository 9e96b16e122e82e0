package io.ringsim.cql.syntax;

import io.ringsim.cql.grammar.CqlBaseVisitor;
import io.ringsim.cql.grammar.CqlParser;
import io.ringsim.cql.grammar.CqlParser.StatementContext;
import io.ringsim.cql.syntax.Statement.Change;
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
        // This visitor returns null for the statements that it has no method for.
        var child = statement.getChild(0);
        var dataStatement = (@Nullable Statement) visit(child);
        return dataStatement == null ? schema.visit(child) : dataStatement;
    }

    @Override
    public Statement visitSelect(CqlParser.SelectContext select) {
        return new Statement.Select(
                NameReader.read(select.table),
                select.JSON() != null,
                select.DISTINCT() != null,
                select.selection().selector().stream().map(this::selector).toList(),
                relations.read(select.where()),
                select.term().stream().map(terms::read).toList(),
                select.ordering().stream().map(this::ordering).toList(),
                terms.readCount(select.perPartition),
                terms.readCount(select.limit),
                select.ALLOW() != null);
    }

    private Statement.Selector selector(CqlParser.SelectorContext selector) {
        return new Statement.Selector(
                terms.read(selector.term()),
                Optional.ofNullable((CqlParser.@Nullable NameContext) selector.name())
                        .map(NameReader::read));
    }

    private Statement.Ordering ordering(CqlParser.OrderingContext ordering) {
        return new Statement.Ordering(
                NameReader.read(ordering.name()),
                ordering.DESC() != null,
                ordering.ANN() == null ? Optional.empty() : Optional.of(terms.readValue(ordering.term())));
    }

    @Override
    public Statement visitInsert(CqlParser.InsertContext insert) {
        return new Statement.Insert(
                NameReader.read(insert.table),
                NameReader.read(insert.names()),
                terms.readValues(insert.term()),
                insert.IF() != null,
                using(insert.using()));
    }

    @Override
    public Statement visitInsertJson(CqlParser.InsertJsonContext insert) {
        var json = insert.json();
        return new Statement.InsertJson(
                NameReader.read(insert.table),
                json.marker() != null
                        ? TermReader.readMarker(json.marker())
                        : new Term.Literal(Term.Kind.STRING, NameReader.unquote(json.getText())),
                insert.UNSET() != null,
                insert.IF() != null,
                using(insert.using()));
    }

    private Statement.Using using(CqlParser.@Nullable UsingContext using) {
        if (using == null) {
            return Statement.Using.NONE;
        }
        Optional<Term> timestamp = Optional.empty();
        Optional<Term> ttl = Optional.empty();
        for (var attribute : using.attribute()) {
            if (attribute.TTL() != null) {
                ttl = terms.readCount(attribute.count());
            } else {
                timestamp = terms.readCount(attribute.count());
            }
        }
        return new Statement.Using(timestamp, ttl);
    }

    @Override
    public Statement visitUpdate(CqlParser.UpdateContext update) {
        return new Statement.Update(
                NameReader.read(update.table),
                using(update.using()),
                update.assignment().stream().map(this::assignment).toList(),
                relations.read(update.where()),
                relations.read(update.condition()));
    }

    private Statement.Assignment assignment(CqlParser.AssignmentContext assignment) {
        if (assignment instanceof CqlParser.AssignsContext assigns) {
            return classifyAssignment(NameReader.read(assigns.name()), assigns.term());
        } else if (assignment instanceof CqlParser.AddsNegativeContext adds) {
            checkSameColumn(adds.name(0), adds.name(1));
            return assignWholeColumn(
                    adds.name(0),
                    Change.ADD,
                    new Term.Literal(Term.Kind.INTEGER, adds.INTEGER().getText()));
        } else if (assignment instanceof CqlParser.AddsContext adds) {
            var change = adds.getChild(1).getText().equals("+=") ? Change.ADD : Change.SUBTRACT;
            return assignWholeColumn(adds.name(), change, terms.readValue(adds.term()));
        } else if (assignment instanceof CqlParser.AssignsElementContext element) {
            return new Statement.Assignment(
                    NameReader.read(element.name()),
                    relations.readPart(element.key, /* field= */ null),
                    Change.SET,
                    terms.readValue(element.value));
        }
        var field = (CqlParser.AssignsFieldContext) assignment;
        return new Statement.Assignment(
                NameReader.read(field.name(0)),
                relations.readPart(/* key= */ null, field.field),
                Change.SET,
                terms.readValue(field.term()));
    }

    private static void checkSameColumn(CqlParser.NameContext column, CqlParser.NameContext other) {
        if (!NameReader.read(column).equals(NameReader.read(other))) {
            throw new SyntaxError("Only expressions of the form X = X - <value> are supported.");
        }
    }

    private static Statement.Assignment assignWholeColumn(CqlParser.NameContext column, Change change, Term value) {
        return new Statement.Assignment(NameReader.read(column), Relation.Part.ALL, change, value);
    }

    /**
     * Classifies an assignment: {@code c = c + x} adds, {@code c = c - x} subtracts, {@code c = x + c} prepends, and
     * any other form sets the column.
     */
    private Statement.Assignment classifyAssignment(String column, CqlParser.TermContext value) {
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
        return new Statement.Assignment(column, Relation.Part.ALL, Change.SET, terms.readValue(value));
    }

    @Override
    public Statement visitDelete(CqlParser.DeleteContext delete) {
        return new Statement.Delete(
                NameReader.read(delete.table),
                using(delete.using()),
                delete.deletion().stream()
                        .map(deletion -> new Statement.Deletion(
                                NameReader.read(deletion.name(0)), relations.readPart(deletion.term(), deletion.field)))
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
        return new Statement.Truncate(NameReader.read(truncate.qualifiedName()));
    }

    @Override
    public Statement visitUse(CqlParser.UseContext use) {
        return new Statement.Use(NameReader.read(use.name()));
    }
}
