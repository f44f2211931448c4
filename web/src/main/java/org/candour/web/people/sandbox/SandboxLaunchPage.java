package org.candour.web.people.sandbox;

import java.util.Optional;
import org.candour.application.common.store.admin.SandboxPolicyRef;
import org.candour.application.common.store.admin.SandboxRow;
import org.candour.application.people.sandbox.SandboxState;
import org.candour.application.policy.DraftView;
import org.candour.web.common.Urls;

/**
 * View model of the page on which a partnership manages its sandbox.
 *
 * @param work the URL of the newest sandbox's work list; empty if there is none
 * @param policySource the policy text that it uses, described
 * @param changed whether that is a draft that has been saved again since
 * @param draft the id of the open draft; empty if there is none
 * @param checks the URL of that draft's checks page
 * @param canOpen whether the user may open and close a sandbox
 * @param closing whether they are asked to confirm that it is to be erased
 */
public record SandboxLaunchPage(
    String here,
    String work,
    String policySource,
    boolean changed,
    String draft,
    String checks,
    boolean canOpen,
    boolean closing) {
  static SandboxLaunchPage of(
      String base,
      Optional<SandboxRow> sandbox,
      Optional<DraftView> draft,
      boolean canOpen,
      boolean closing) {
    return new SandboxLaunchPage(
        base + "/sandbox",
        sandbox.map(sandboxRow -> Urls.of("p", sandboxRow.sandbox().value(), "work")).orElse(""),
        sandbox.map(sandboxRow -> SandboxState.describe(sandboxRow.policySource())).orElse(""),
        sandbox
            .map(SandboxRow::policySource)
            .filter(sandboxPolicyRef -> isOlder(sandboxPolicyRef, draft))
            .isPresent(),
        draft.map(draftView -> draftView.draft().id()).orElse(""),
        base + "/policy/draft/checks",
        canOpen,
        closing && canOpen && sandbox.isPresent());
  }

  private static boolean isOlder(SandboxPolicyRef text, Optional<DraftView> draft) {
    return draft
        .map(DraftView::draft)
        .filter(
            draftRow -> draftRow.id().equals(text.draft()) && draftRow.revision() > text.revision())
        .isPresent();
  }
}
