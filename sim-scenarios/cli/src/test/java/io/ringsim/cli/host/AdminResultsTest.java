package io.ringsim.cli.host;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class AdminResultsTest {
    private static String text(String json) throws IOException {
        return AdminResults.text(new ObjectMapper().readTree(json));
    }

    @Test
    void aListIsATableWithOneLinePerItem() throws IOException {
        assertThat(text("""
                {"outcome": "completed", "requests": [
                  {"cql": "SELECT *\\n  FROM t", "node": null},
                  {"cql": "INSERT", "node": "n1", "values": [{"name": "who", "value": "bob"}, {"name": "age"}]}]}
                """)).isEqualTo("""
                cql              node  values
                SELECT * FROM t
                INSERT           n1    who="bob", age=
                """);
    }

    @Test
    void anEmptyListIsNamed() throws IOException {
        assertThat(text("{\"rules\": []}")).isEqualTo("rules: none\n");
    }
}
