package org.candour.api.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.store.policy.DraftRow;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.policy.DraftView;
import org.candour.config.BundledFrameworks;
import org.candour.domain.tenancy.PartnershipId;
import org.junit.jupiter.api.Test;

class DraftResponseTest {
  @Test
  void warns_once_the_review_date_has_passed() {
    LocalDate due = LocalDate.of(2026, 5, 1);
    String text =
        new String(BundledFrameworks.text(BundledFrameworks.example()), StandardCharsets.UTF_8);
    DraftView draft =
        new DraftView(
            new DraftRow("d", "Changes", 1, DraftRow.State.OPEN, 1),
            new PolicyText(text + "\nto be reviewed by: " + due + "\n", ""),
            List.of(),
            Map.of(),
            1,
            Optional.empty(),
            List.of(),
            List.of());

    assertEquals(
        DraftResponse.of(draft, due).warnings().size() + 1,
        DraftResponse.of(draft, due.plusDays(1)).warnings().size());
  }

  @Test
  void a_gap_is_a_defect_and_not_a_warning() {
    String text =
        new String(BundledFrameworks.text(new PartnershipId("mk-together")), StandardCharsets.UTF_8)
            .replace(
                "nfa: { name: No further action, counts as: no-further-action }",
                "nfa: { name: No further action, counts as: learning-review, closes: yes }");
    DraftView draft =
        new DraftView(
            new DraftRow("d", "Changes", 1, DraftRow.State.OPEN, 1),
            new PolicyText(text, ""),
            List.of(),
            Map.of(),
            1,
            Optional.empty(),
            List.of(),
            List.of());

    DraftResponse response = DraftResponse.of(draft, LocalDate.of(2026, 5, 1));

    assertTrue(
        response.defects().toString().contains("leads to no work"), response.defects()::toString);
    assertFalse(response.warnings().toString().contains("leads to no work"));
  }
}
