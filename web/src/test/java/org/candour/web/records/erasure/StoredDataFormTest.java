package org.candour.web.records.erasure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.ws.rs.NotFoundException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.candour.application.records.erasure.ErasureScope;
import org.candour.application.records.erasure.StoredData;
import org.candour.domain.rule.Reason;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.form.FormFlow;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The page at /erasure")
class StoredDataFormTest {
  private static final StoredData STORED =
      new StoredData(
          "Board",
          List.of(
              item("paper", Optional.of(4L)),
              item("paper-note", Optional.of(4L)),
              item("other-paper", Optional.of(41L)),
              item("draft", Optional.empty())));

  private static StoredData.Item item(String id, Optional<Long> entry) {
    return new StoredData.Item(id, entry, "An item", "Recorded by Ann", false);
  }

  /** Returns the values of the checkboxes. Showing data that is already loaded needs no service. */
  private static List<String> offered(@Nullable String entry) {
    StoredDataForm form =
        new StoredDataForm(
            null, CasePageFixture.any().caller(), new ErasureScope.Meeting("board", "m1"));
    String html = TestPageRenderer.html(form.show(STORED, entry));
    return Pattern.compile("name=\"items\"[^>]* value=\"([^\"]*)\"")
        .matcher(html)
        .results()
        .map(match -> match.group(1))
        .toList();
  }

  @Test
  void offers_only_the_items_of_the_entry_in_its_query() {
    assertThat(offered("4")).containsExactly("paper", "paper-note");
  }

  @Test
  void warns_of_a_legal_hold_before_anything_is_chosen() {
    StoredDataForm form =
        new StoredDataForm(null, CasePageFixture.any().caller(), new ErasureScope.Case("A-1"));
    StoredData held =
        new StoredData(
            "Case",
            STORED.items(),
            Optional.of(Reason.integrity("record", "It is under a legal hold.")));

    assertThat(TestPageRenderer.html(form.show(held, null))).contains("It is under a legal hold.");
    assertThat(StoredDataForm.held(held)).hasSize(1);
    assertThat(StoredDataForm.held(STORED)).isEmpty();
  }

  @Test
  void offers_every_item_without_an_entry() {
    assertThat(offered(null)).containsExactly("paper", "paper-note", "other-paper", "draft");
  }

  @Test
  void is_not_found_for_an_entry_that_has_no_items() {
    assertThatThrownBy(() -> offered("5")).isInstanceOf(NotFoundException.class);
  }

  @Test
  void lists_what_a_subject_includes_and_confirms_exactly_those_items() {
    StoredData.Item subject =
        new StoredData.Item(
            "subject.relative-1",
            Optional.empty(),
            "Everything about Oscar",
            "",
            false,
            List.of("name"));
    StoredData stored =
        new StoredData(
            "Case",
            List.of(subject, item("name", Optional.of(4L)), item("other", Optional.of(5L))));
    StoredDataForm.View view =
        new StoredDataForm.View(
            "Case",
            "/erasure",
            "/",
            stored.select(Set.of(subject.id())).items(),
            ImpactSummary.NONE,
            "");
    Page layout = Page.of(CasePageFixture.any().caller(), MenuSection.SETTINGS, "Erase");

    assertThat(
            TestPageRenderer.html(
                FormFlow.of("erasure/stored-check.vm", layout, form -> view).show()))
        .contains("Everything about Oscar", "value=\"name\"")
        .doesNotContain("value=\"subject.relative-1\"", "value=\"other\"");
  }
}
