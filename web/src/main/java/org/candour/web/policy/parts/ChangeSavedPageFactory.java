package org.candour.web.policy.parts;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.NotFoundException;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.policy.DraftService;
import org.candour.config.form.FormErrorFormatter;
import org.candour.config.form.ParsedDraft;
import org.candour.config.prose.PolicyChanges;
import org.candour.config.prose.PolicyChanges.Changed;

/**
 * Builds the page shown after a change to the draft: the old and new sentences, and any problems.
 */
@ApplicationScoped
public class ChangeSavedPageFactory {
  @Inject DraftService draftService;
  @Inject DraftLoader drafts;

  ChangeSavedPage page(OpenDraft draft, SectionEditRequest request, String revision) {
    int saved = number(revision);
    ParsedDraft is = drafts.read(draft.caller(), text(draft, saved).text());
    ParsedDraft was = drafts.read(draft.caller(), text(draft, saved - 1).text());
    List<Changed> changes =
        is.policy().isPresent() && was.policy().isPresent()
            ? PolicyChanges.between(was.policy().get(), is.policy().get()).all()
            : List.of();
    return new ChangeSavedPage(
        draft.url() + "/undo",
        draft.revisionToken(saved),
        editAgainUrl(draft, request, was, is),
        continueUrl(draft, request),
        draft.url() + "/checks",
        changes,
        is.frameworkErrors().stream().map(FormErrorFormatter.of(is, was)::line).toList());
  }

  /** Organisations and roles have no chapter, so their lists are where the author carries on. */
  private static String continueUrl(OpenDraft draft, SectionEditRequest request) {
    String list = request.at().replaceFirst("\\..*", "");
    return list.equals("agencies") || list.equals("posts")
        ? draft.sectionUrl(list, "")
        : PolicySectionPageFactory.chapterUrl(draft, request.at());
  }

  /** Returns the URL of the form that was used or, after an addition, of the new section's form. */
  private static String editAgainUrl(
      OpenDraft draft, SectionEditRequest request, ParsedDraft was, ParsedDraft is) {
    return request.adding()
        ? is.text()
            .flatMap(now -> was.text().flatMap(old -> now.lastAddedPath(request.at(), old)))
            .map(at -> new SectionEditRequest(at, "", false, true).url(draft))
            .orElse(draft.sectionUrl(request.at(), ""))
        : request.url(draft);
  }

  private PolicyText text(OpenDraft draft, int revision) {
    return draftService
        .text(draft.caller().user(), draft.draft().draft().id(), revision)
        .orElseThrow(NotFoundException::new);
  }

  private static int number(String revision) {
    return Optional.of(revision)
        .filter(text -> text.matches("[0-9]{1,6}"))
        .map(Integer::parseInt)
        .orElseThrow(NotFoundException::new);
  }
}
