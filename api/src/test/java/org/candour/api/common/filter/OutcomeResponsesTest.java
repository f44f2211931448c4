package org.candour.api.common.filter;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ws.rs.core.Response;
import org.candour.application.common.command.Outcome;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The response to a command")
class OutcomeResponsesTest {
  private static final String HEADER = "Candour-Words-Withheld";

  @Test
  void says_when_saved_words_will_be_withheld() {
    OutcomeResponses<String> tagged = new OutcomeResponses<>(text -> text, text -> "tag");
    Outcome<String> withheld = new Outcome.Done<>("note", true);
    Response untagged = OutcomeResponses.okWithoutETag(withheld, text -> text);

    assertThat(tagged.toResponse(withheld).getHeaderString(HEADER)).isEqualTo("true");
    assertThat(untagged.getHeaderString(HEADER)).isEqualTo("true");
    assertThat(tagged.toResponse(new Outcome.Done<>("note")).getHeaderString(HEADER)).isNull();
  }
}
