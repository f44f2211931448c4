package org.candour.web.cases.corrections;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.Field;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.SeenSubjects;
import org.candour.web.common.form.FormData;
import org.junit.jupiter.api.Test;

class ChronologyCorrectionTest {
  @Test
  void keeps_who_was_seen_and_asks_about_an_unknown_name() {
    Field field =
        Chronology.field(
            "events",
            "Events",
            Optional.empty(),
            Optional.empty(),
            Map.of(Chronology.SEEN, "Seen"));
    Value stored =
        new Value.Rows(
            List.of(
                Chronology.sightingOf(List.of("a")),
                Chronology.sightingOf(List.of("b", "erased")),
                Map.of(Chronology.SEEN, new Value.YesNo(true)),
                Map.of(Chronology.SEEN, new Value.YesNo(false)),
                Map.of(Chronology.SEEN, new Value.NotKnown())));
    ChronologyCorrection correction =
        ChronologyCorrection.of(
                field,
                stored,
                SeenSubjects.of(
                    List.of(
                        new FamilyMember("a", Map.of("name", new Value.Text("Mila Novak"))),
                        new FamilyMember("b", Map.of("name", new Value.Text("Noah Novak")))),
                    true))
            .orElseThrow();
    FormData shown = correction.prefill("");

    assertThat(shown.text("events-2-subject-seen")).isEqualTo("Noah and a former subject only");
    assertThat(correction.read("", shown).values()).containsEntry("events", stored);
    assertThat(correction.read("", shown.with("events-1-subject-seen", "Ana")).errors()).hasSize(1);
  }
}
