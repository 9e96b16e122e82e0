package io.ringsim.cql.syntax;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.cql.response.InvalidRequestException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnsupportedFeatureTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            VIEWS      | CREATE MATERIALIZED VIEW IF NOT EXISTS v AS SELECT * FROM t WHERE a IS NOT NULL PRIMARY KEY (a);
            VIEWS      | alter /* a comment */ materialized view v with comment = 'x'
            FUNCTIONS  | CREATE OR REPLACE FUNCTION f (n int) CALLED ON NULL INPUT RETURNS int LANGUAGE java AS $$ return n; $$
            AGGREGATES | CREATE OR REPLACE AGGREGATE k.a (int) SFUNC f STYPE tuple<int, int> INITCOND (0, 0)
            TRIGGERS   | DROP TRIGGER x ON t
            SASI       | CREATE CUSTOM INDEX ON t (a, b) USING 'org.apache.cassandra.index.sasi.SASIIndex'
            MASKS      | CREATE TABLE t (a int MASKED WITH DEFAULT PRIMARY KEY)
            MASKS      | ALTER TABLE t ADD b text MASKED WITH system.mask_inner(1, null)
            MASKS      | ALTER TABLE t ALTER b MASKED WITH mask_null()
            MASKS      | ALTER TABLE t ALTER IF EXISTS b DROP MASKED
            """)
    void everyStatementFormIsRejectedByName(UnsupportedFeature feature, String statement) {
        assertThatThrownBy(() -> CqlStatementParser.parse(statement))
                .isInstanceOf(InvalidRequestException.class)
                .hasMessage(feature.message());
    }
}
