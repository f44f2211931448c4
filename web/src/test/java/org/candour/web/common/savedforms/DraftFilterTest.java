package org.candour.web.common.savedforms;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import org.candour.application.common.command.Outcome;
import org.candour.web.common.Page;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The draft of a form that has been sent")
class DraftFilterTest {
  private static final FormData REST =
      FormData.empty().with(DraftToken.FIELD, "token").with("why", "Agreed by the chair.");
  private static final FormData SENT = REST.with("recommends", "Share sooner.");

  private final FormFlow flow = FormFlow.of("form.vm", Page.plain(""), form -> "");

  @Test
  void holds_only_what_is_still_unsaved_when_part_was_accepted() {
    assertThat(
            draftAfter(
                flow.submit(SENT, options -> new Outcome.Done<>(""), done -> flow.show(REST))))
        .isEqualTo(REST.fields());
  }

  @Test
  void holds_all_that_was_sent_when_nothing_was_accepted() {
    assertThat(draftAfter(flow.reject(REST, List.of()))).isEqualTo(SENT.fields());
  }

  private static Map<String, List<String>> draftAfter(Response response) {
    assertThat(response.getHeaders()).containsKey(FormFlow.KEEPS_DRAFT);
    return DraftFilter.unsaved(
            new RawPostedForm("csrf", "Title", SENT.fields()),
            response.getHeaders().containsKey(FormFlow.ENDS_DRAFT),
            response.getEntity())
        .fields();
  }
}
