package io.ringsim.cql.syntax;

import io.ringsim.cql.grammar.CqlBaseVisitor;
import io.ringsim.cql.grammar.CqlParser;
import io.ringsim.cql.grammar.CqlParser.ConditionContext;
import io.ringsim.cql.grammar.CqlParser.InValuesContext;
import io.ringsim.cql.grammar.CqlParser.TermContext;
import io.ringsim.cql.grammar.CqlParser.TestContext;
import io.ringsim.cql.grammar.CqlParser.WhereContext;
import io.ringsim.cql.syntax.Relation.Comparison;
import io.ringsim.cql.syntax.Relation.Part;
import java.util.List;
import java.util.Optional;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.jspecify.annotations.Nullable;

/** Converts WHERE and IF clauses from the parse tree. */
final class RelationReader extends CqlBaseVisitor<Relation> {
    private final TermReader terms;

    RelationReader(TermReader terms) {
        this.terms = terms;
    }

    List<Relation> read(@Nullable WhereContext where) {
        return where == null
                ? List.of()
                : where.relation().stream().map(this::visit).toList();
    }

    Statement.Condition read(@Nullable ConditionContext condition) {
        return condition == null
                ? Statement.Condition.NONE
                : new Statement.Condition(
                        condition.EXISTS() != null,
                        condition.test().stream().map(this::visitTest).toList());
    }

    @Override
    public Relation visitTest(TestContext test) {
        var column = NameReader.read(test.name(0));
        if (test.CONTAINS() != null) {
            return new Relation.ColumnComparison(
                    column, Part.ALL, containsOperator(test.KEY()), terms.readValue(last(test.term())));
        }
        var part = readPart(test.key, test.field);
        return test.inValues() != null
                ? new Relation.ColumnIn(column, part, values(test.inValues()))
                : new Relation.ColumnComparison(
                        column, part, Comparison.of(test.comparison().getText()), terms.readValue(last(test.term())));
    }

    private static TermContext last(List<TermContext> terms) {
        return terms.get(terms.size() - 1);
    }

    Part readPart(@Nullable TermContext key, CqlParser.@Nullable NameContext field) {
        return new Part(
                Optional.ofNullable(key).map(terms::readValue),
                Optional.ofNullable(field).map(NameReader::read));
    }

    private static Comparison containsOperator(@Nullable TerminalNode keyKeyword) {
        return keyKeyword != null ? Comparison.CONTAINS_KEY : Comparison.CONTAINS;
    }

    private Relation.Values values(InValuesContext values) {
        return new Relation.Values(
                terms.readValues(values.term()),
                Optional.ofNullable((CqlParser.@Nullable MarkerContext) values.marker())
                        .map(TermReader::readMarker));
    }

    @Override
    public Relation visitCompares(CqlParser.ComparesContext relation) {
        return new Relation.ColumnComparison(
                NameReader.read(relation.name()),
                Part.ALL,
                Comparison.of(relation.comparison().getText()),
                terms.readValue(relation.term()));
    }

    @Override
    public Relation visitIsIn(CqlParser.IsInContext relation) {
        rejectIf(relation, relation.NOT() != null, "NOT IN");
        return new Relation.ColumnIn(NameReader.read(relation.name()), Part.ALL, values(relation.inValues()));
    }

    @Override
    public Relation visitContains(CqlParser.ContainsContext relation) {
        rejectIf(relation, relation.NOT() != null, "NOT CONTAINS");
        return new Relation.ColumnComparison(
                NameReader.read(relation.name()),
                Part.ALL,
                containsOperator(relation.KEY()),
                terms.readValue(relation.term()));
    }

    private static void rejectIf(ParserRuleContext context, boolean isPresent, String keywords) {
        if (isPresent) {
            var start = context.getStart();
            throw new SyntaxError("line " + start.getLine() + ":" + start.getCharPositionInLine() + " " + keywords
                    + " is not supported");
        }
    }

    @Override
    public Relation visitIsLike(CqlParser.IsLikeContext relation) {
        return new Relation.ColumnComparison(
                NameReader.read(relation.name()), Part.ALL, Comparison.LIKE, terms.readValue(relation.term()));
    }

    @Override
    public Relation visitIsNotNull(CqlParser.IsNotNullContext relation) {
        return new Relation.ColumnComparison(
                NameReader.read(relation.name()),
                Part.ALL,
                Comparison.NOT_EQUAL,
                new Term.Literal(Term.Kind.NULL, "null"));
    }

    @Override
    public Relation visitComparesEntry(CqlParser.ComparesEntryContext relation) {
        return new Relation.ColumnComparison(
                NameReader.read(relation.name()),
                readPart(relation.key, /* field= */ null),
                Comparison.of(relation.comparison().getText()),
                terms.readValue(relation.value));
    }

    @Override
    public Relation visitComparesToken(CqlParser.ComparesTokenContext relation) {
        return new Relation.TokenComparison(
                NameReader.read(relation.names()),
                Comparison.of(relation.comparison().getText()),
                terms.readValue(relation.term()));
    }

    @Override
    public Relation visitComparesTuple(CqlParser.ComparesTupleContext relation) {
        return new Relation.TupleComparison(
                NameReader.read(relation.names()),
                Comparison.of(relation.comparison().getText()),
                terms.readValue(relation.term()));
    }

    @Override
    public Relation visitTupleIsIn(CqlParser.TupleIsInContext relation) {
        return new Relation.TupleIn(NameReader.read(relation.names()), values(relation.inValues()));
    }

    @Override
    public Relation visitInBrackets(CqlParser.InBracketsContext relation) {
        return visit(relation.relation());
    }
}
