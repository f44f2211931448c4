package org.candour.deploy.admin;

import static org.candour.deploy.admin.PolicyEditingFixture.ANN;
import static org.candour.deploy.admin.PolicyEditingFixture.BEN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.PolicyDraftCommand;
import org.candour.application.policy.DraftView;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlLayout;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two users each set a quorum, and both forms assign the next free rule number, ST-A-12. */
@Tag("database")
@DisplayName("Two new rules have two numbers")
@Tag("long")
class ConcurrentRuleNumberingTest {
  private static final String PANEL = "bodies.learning-and-improvement-panel.quorum";
  private static final String BOARD = "bodies.safeguarding-board.quorum";

  @AutoClose private static final InstallationFixture own = InstallationFixture.create();

  private static PolicyEditingFixture office() {
    return PolicyEditingFixture.open(
        own, "stockport", "safeguarding-children-unit", "head-of-safeguarding");
  }

  private static PolicyDraftCommand.ReviseDraft quorum(DraftView seen, String at, String message) {
    Map<String, String> quorum =
        Map.of(
            "rule",
            "ST-A-12",
            "says",
            message,
            "cites",
            "Policy",
            "level",
            "inform",
            "at least",
            "1",
            "online",
            "counts");
    return new PolicyDraftCommand.ReviseDraft(
        seen.draft().id(),
        seen.draft().revision(),
        new YamlEdit.Put(at, quorum).applyTo(seen.policy().text()),
        seen.policy().examples());
  }

  private static Optional<Object> number(DraftView draft, String at) {
    return YamlLayout.of(draft.policy().text()).orElseThrow().value(at + ".rule");
  }

  @Test
  void also_where_their_forms_were_open_at_once_or_a_version_was_published_meanwhile() {
    PolicyEditingFixture office = office();
    DraftView seen =
        office.begun(new PolicyDraftCommand.BeginDraft(Optional.empty(), Optional.empty()));
    office.draft(ANN, quorum(seen, PANEL, "One must be there."));
    DraftView both = office.draft(BEN, quorum(seen, BOARD, "One must be there."));
    assertEquals(Optional.of("ST-A-12"), number(both, PANEL));
    assertEquals(Optional.of("ST-A-13"), number(both, BOARD));

    DraftView other =
        office.begun(new PolicyDraftCommand.BeginDraft(Optional.empty(), Optional.empty()));
    DraftView urgent =
        office.draft(ANN, quorum(other, "bodies.training-sub-group.quorum", "One is enough."));
    office.approved(urgent, LocalDate.of(2026, 12, 22));
    office.draft(ANN, new PolicyDraftCommand.ResumeDraft(seen.draft().id()));
    DraftView updated =
        office.draft(ANN, new PolicyDraftCommand.UpdateDraft(seen.draft().id(), Optional.empty()));
    assertFalse(updated.newer());
    assertEquals(Optional.of("ST-A-12"), number(updated, "bodies.training-sub-group.quorum"));
    assertEquals(Optional.of("ST-A-14"), number(updated, PANEL));
    assertEquals(Optional.of("ST-A-13"), number(updated, BOARD));
  }
}
