package io.ringsim.cql.syntax;

import io.ringsim.cql.grammar.CqlBaseVisitor;
import io.ringsim.cql.grammar.CqlParser;
import io.ringsim.cql.grammar.CqlParser.CountContext;
import io.ringsim.cql.grammar.CqlParser.EntryContext;
import io.ringsim.cql.grammar.CqlParser.MarkerContext;
import io.ringsim.cql.grammar.CqlParser.TermContext;
import java.util.List;
import java.util.Optional;
import org.antlr.v4.runtime.Token;
import org.jspecify.annotations.Nullable;

/** Converts terms from the parse tree. */
final class TermReader extends CqlBaseVisitor<Term> {
    Term read(TermContext term) {
        return visit(term);
    }

    /** Converts a term in a position where column references are not allowed. */
    Term readValue(TermContext term) {
        var value = visit(term);
        rejectColumns(value, term.getStart());
        return value;
    }

    private static void rejectColumns(Term term, Token start) {
        if (term instanceof Term.ColumnRef || term instanceof Term.CountRows) {
            throw new SyntaxError("line " + start.getLine() + ":" + start.getCharPositionInLine()
                    + " no viable alternative at input '" + term + "'");
        }
        term.parts().forEach(part -> rejectColumns(part, start));
    }

    Optional<Term> readCount(@Nullable CountContext count) {
        return Optional.ofNullable(count).map(this::visit);
    }

    List<Term> readValues(List<TermContext> terms) {
        return terms.stream().map(this::readValue).toList();
    }

    private List<Term> readAll(List<TermContext> terms) {
        return terms.stream().map(this::visit).toList();
    }

    @Override
    public Term visitCount(CountContext count) {
        return count.marker() != null
                ? readMarker(count.marker())
                : new Term.Literal(Term.Kind.INTEGER, count.INTEGER().getText());
    }

    static Term.Marker readMarker(MarkerContext marker) {
        return new Term.Marker(
                marker.getStart().getTokenIndex(),
                Optional.ofNullable((CqlParser.@Nullable NameContext) marker.name())
                        .map(NameReader::read));
    }

    @Override
    public Term visitBound(CqlParser.BoundContext bound) {
        return readMarker(bound.marker());
    }

    @Override
    public Term visitConstant(CqlParser.ConstantContext constant) {
        var token = constant.getStart();
        var text = token.getText();
        return switch (token.getType()) {
            case CqlParser.STRING -> new Term.Literal(Term.Kind.STRING, NameReader.unquote(text));
            case CqlParser.INTEGER -> new Term.Literal(Term.Kind.INTEGER, text);
            case CqlParser.FLOAT -> new Term.Literal(Term.Kind.FLOAT, text);
            case CqlParser.BOOLEAN -> new Term.Literal(Term.Kind.BOOLEAN, text);
            case CqlParser.DURATION -> new Term.Literal(Term.Kind.DURATION, text);
            case CqlParser.UUID -> new Term.Literal(Term.Kind.UUID, text);
            case CqlParser.HEX -> new Term.Literal(Term.Kind.HEX, text);
            case CqlParser.NAN -> new Term.Literal(Term.Kind.FLOAT, "NaN");
            case CqlParser.INFINITY ->
                new Term.Literal(Term.Kind.FLOAT, text.startsWith("-") ? "-Infinity" : "Infinity");
            default -> new Term.Literal(Term.Kind.NULL, "null");
        };
    }

    @Override
    public Term visitColumnOf(CqlParser.ColumnOfContext column) {
        return new Term.ColumnRef(NameReader.read(column.name()));
    }

    @Override
    public Term visitCountsRows(CqlParser.CountsRowsContext count) {
        return new Term.CountRows();
    }

    @Override
    public Term visitCall(CqlParser.CallContext call) {
        var function = call.function();
        return new Term.Call(
                Optional.ofNullable((CqlParser.@Nullable NameContext) call.keyspace)
                        .map(NameReader::read),
                function.name() == null ? NameReader.lowerCaseText(function) : NameReader.read(function.name()),
                readAll(call.term()));
    }

    @Override
    public Term visitOperation(CqlParser.OperationContext operation) {
        return new Term.Operation(
                operation.sign.getText().charAt(0), visit(operation.term(0)), visit(operation.term(1)));
    }

    @Override
    public Term visitNegation(CqlParser.NegationContext negation) {
        return new Term.Negation(visit(negation.term()));
    }

    @Override
    public Term visitTyped(CqlParser.TypedContext typed) {
        return new Term.Typed(NameReader.read(typed.type()), visit(typed.term()));
    }

    @Override
    public Term visitCast(CqlParser.CastContext cast) {
        return new Term.Cast(visit(cast.term()), NameReader.read(cast.type()));
    }

    @Override
    public Term visitField(CqlParser.FieldContext field) {
        return new Term.Field(visit(field.term()), NameReader.read(field.name()));
    }

    @Override
    public Term visitElement(CqlParser.ElementContext element) {
        return new Term.Element(visit(element.term(0)), visit(element.term(1)));
    }

    @Override
    public Term visitSlice(CqlParser.SliceContext slice) {
        return new Term.Slice(visit(slice.term(0)), bound(slice.from), bound(slice.to));
    }

    private Optional<Term> bound(@Nullable TermContext bound) {
        return Optional.ofNullable(bound).map(this::visit);
    }

    @Override
    public Term visitList(CqlParser.ListContext list) {
        return new Term.ListLiteral(readAll(list.term()));
    }

    @Override
    public Term visitSet(CqlParser.SetContext set) {
        return new Term.SetLiteral(readAll(set.term()));
    }

    @Override
    public Term visitMap(CqlParser.MapContext map) {
        return new Term.MapLiteral(map.entry().stream().map(this::entry).toList());
    }

    private Term.Entry entry(EntryContext entry) {
        return new Term.Entry(visit(entry.key), visit(entry.value));
    }

    @Override
    public Term visitTuple(CqlParser.TupleContext tuple) {
        return new Term.TupleLiteral(readAll(tuple.term()));
    }
}
