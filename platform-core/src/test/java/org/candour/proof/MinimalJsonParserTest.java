package org.candour.proof;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("JSON read without a library")
class MinimalJsonParserTest {
  @Test
  void yields_its_values() {
    MinimalJsonParser.Node read =
        MinimalJsonParser.parse(
            " {\"a\": \"x\\n\\u00e9\\\"\", \"b\":[1,-2.5e3,true,null,{}], \"c\":{\"d\":[]} } ");
    assertEquals("x\né\"", read.text("a"));
    assertEquals("-2.5e3", read.field("b").items().get(1).scalar().orElseThrow());
    assertEquals("true", read.field("b").items().get(2).scalar().orElseThrow());
    assertEquals(true, read.field("b").items().get(3).scalar().isEmpty());
    assertEquals("", read.field("nowhere").text("either"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "{",
        "{\"a\"}",
        "{\"a\":1,}",
        "[1,]",
        "[1 2]",
        "\"open",
        "\"\\q\"",
        "\"\\u00",
        "{} {}",
        "nothing",
        "{\"a\":1,\"a\":2}",
        "'a'"
      })
  void is_rejected_when_malformed(String text) {
    assertThrows(IllegalArgumentException.class, () -> MinimalJsonParser.parse(text));
  }

  @Test
  void skips_only_unneeded_fields() {
    String text = "{\"a\":1, \"not\" : {\"x\":\"}\\\"]\",\"y\":[{}]} ,\"b\":{\"not\":2}}";
    MinimalJsonParser.Node read = MinimalJsonParser.parse(text, "not");
    assertEquals("1", read.text("a"));
    assertEquals("", read.text("not"));
    assertEquals("2", read.field("b").text("not"));
    for (String bent : java.util.List.of("{\"not\":", "{\"not\":1}", "{\"not\":{\"x\":\"}")) {
      assertThrows(
          IllegalArgumentException.class, () -> MinimalJsonParser.parse(bent, "not"), bent);
    }
  }

  @Test
  void is_rejected_when_nested_deeper_than_any_entry() {
    assertThrows(
        IllegalArgumentException.class, () -> MinimalJsonParser.parse("[".repeat(100_000)));
  }
}
