package org.candour.web.policy.parts;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.NotFoundException;
import java.util.List;
import java.util.Optional;
import org.candour.casework.Casework;
import org.candour.casework.store.policy.PolicyText;
import org.candour.config.example.Result;
import org.candour.config.form.PlainChecks;
import org.candour.config.form.ReadDraft;
import org.candour.config.mending.PlayedExamples;
import org.candour.config.plain.PolicyChanges;
import org.candour.config.plain.PolicyChanges.Changed;
import org.candour.config.published.DraftPolicies;

/**
 * Builds the page shown after a change to the draft: the old and new sentences, and any problems.
 */
@ApplicationScoped
public class SavedPages {
  @Inject Casework casework;
  @Inject DraftDoor door;

  SavedPage page(OpenDraft draft, AskedPart asking, String revision) {
    int saved = number(revision);
    ReadDraft is = door.read(draft.caller(), text(draft, saved).text());
    ReadDraft was = door.read(draft.caller(), text(draft, saved - 1).text());
    List<Changed> changes =
        is.policy().isPresent() && was.policy().isPresent()
            ? PolicyChanges.between(was.policy().get(), is.policy().get()).all()
            : List.of();
    List<String> rules = changes.stream().map(Changed::rule).distinct().toList();
    return new SavedPage(
        draft.home() + "/undo",
        draft.seen(saved),
        again(draft, asking, was, is),
        PartPages.back(draft, asking.at()),
        draft.home() + "/checks",
        changes,
        is.defects().stream().map(PlainChecks.of(is, was)::line).toList(),
        is
            .framework()
            .map(read -> DraftPolicies.held(read, casework.versions().since(draft.caller().who())))
            .map(
                framework ->
                    PlayedExamples.of(framework, draft.draft().policy().examples()).failing(rules))
            .orElse(List.of())
            .stream()
            .map(Result::name)
            .distinct()
            .toList());
  }

  /** Returns the URL of the form that was used or, after an addition, of the new section's form. */
  private static String again(OpenDraft draft, AskedPart asking, ReadDraft was, ReadDraft is) {
    return asking.adding()
        ? is.text()
            .flatMap(now -> was.text().flatMap(old -> now.added(asking.at(), old)))
            .map(at -> new AskedPart(at, "", false, true).address(draft))
            .orElse(draft.part(asking.at(), ""))
        : asking.address(draft);
  }

  private PolicyText text(OpenDraft draft, int revision) {
    return casework
        .drafts()
        .text(draft.caller().who(), draft.draft().draft().id(), revision)
        .orElseThrow(NotFoundException::new);
  }

  private static int number(String revision) {
    return Optional.of(revision)
        .filter(text -> text.matches("[0-9]{1,6}"))
        .map(Integer::parseInt)
        .orElseThrow(NotFoundException::new);
  }
}
