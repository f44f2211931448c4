package org.candour.api.common.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("A body is one JSON object")
class StrictJsonParserTest {
  @Test
  void is_read_unchanged() throws IOException {
    assertEquals(
        "{\"a\":[1,true,null,{\"b\":\"ü 😀\"}]}",
        read("{\"a\": [1, true, null, {\"b\": \"ü \\ud83d\\ude00\"}]}"));
  }

  @Nested
  @DisplayName("Refused with line and column, in our words")
  class Refused {
    @Test
    void when_it_is_not_JSON() {
      assertEquals("The body is not valid JSON. Line 2, column 10.", error("{\n  \"a\": x}"));
    }

    @Test
    void when_it_stops_half_way() {
      assertEquals("The body is not valid JSON. Line 1, column 7.", error("{\"a\": "));
    }

    @Test
    void when_a_name_is_given_twice() {
      assertEquals(
          "“step” appears more than once. Line 1, column 13.", error("{\"step\": 1, \"step\": 2}"));
    }

    @Test
    void when_a_name_is_given_twice_further_down() {
      assertEquals(
          "“b” appears more than once. Line 1, column 21.",
          error("{\"a\": {\"c\":[{\"b\":1, \"b\": 2}]}}"));
    }

    @Test
    void when_there_is_more_after_it() {
      assertEquals(
          "The body has extra content after the JSON object. Line 1, column 4.", error("{} {}"));
    }

    @Test
    void when_it_is_not_an_object() {
      assertEquals("The body must be a JSON object. Line 1, column 1.", error("[1]"));
    }

    @Test
    void when_it_is_nested_too_deeply() {
      assertEquals(
          "The body is nested too deeply, or a name or number in it is too long. Line 1, column"
              + " 62.",
          error("{\"a\":".repeat(40)));
    }

    @Test
    void when_a_number_is_too_long() {
      assertEquals(
          "The body is nested too deeply, or a name or number in it is too long. Line 1, column"
              + " 507.",
          error("{\"a\": " + "9".repeat(500) + "}"));
    }

    @Test
    void when_a_string_has_an_unpaired_surrogate() {
      assertEquals(
          "A string contains a character that cannot be stored. Line 1, column 7.",
          error("{\"a\": \"\\ud83d\"}"));
    }

    @Test
    void when_a_string_has_a_nul_character() {
      assertEquals(
          "A string contains a character that cannot be stored. Line 1, column 7.",
          error("{\"a\": \"\\u0000\"}"));
    }

    @Test
    void when_it_is_empty() {
      assertEquals("The body is empty. Send a JSON object.", error(" "));
    }
  }

  private static String read(String body) throws IOException {
    return StrictJsonParser.read(stream(body)).toString();
  }

  private static String error(String body) {
    return assertThrows(MalformedJsonException.class, () -> StrictJsonParser.read(stream(body)))
        .userMessage();
  }

  private static ByteArrayInputStream stream(String body) {
    return new ByteArrayInputStream(body.getBytes(StandardCharsets.UTF_8));
  }
}
