package org.candour.api.meetings.packs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.candour.document.write.pdf.Passage;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A pack's front sheet in the API")
class FrontSheetTest {
  @Test
  void says_what_happened_to_each_of_several_subjects() {
    List<Passage> summary =
        List.of(
            new Passage.Verdict("This review is about 2 people.", ""),
            new Passage.Words("Ana Reed died."),
            new Passage.Words("Ion Reed was seriously harmed."),
            new Passage.Labelled(
                List.of(Passage.Labelled.Row.named("Returns", new Passage.Words("None.")))));

    assertThat(PackResponse.section("", summary).lines())
        .containsExactly(
            new PackResponse.FrontLineResponse(
                "Summary",
                "This review is about 2 people.\nAna Reed died.\nIon Reed was seriously harmed.",
                false),
            new PackResponse.FrontLineResponse("Returns", "None.", false));
  }
}
