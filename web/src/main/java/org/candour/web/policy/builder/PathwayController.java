package org.candour.web.policy.builder;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.policy.DraftService;
import org.candour.application.policy.calendar.ClosureService;
import org.candour.application.policy.calendar.ClosureView;
import org.candour.config.form.ParsedDraft;
import org.candour.config.review.ChangeLine;
import org.candour.config.review.DraftComparison;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.Link;
import org.candour.web.common.PageResponses;
import org.candour.web.policy.parts.DraftLoader;
import org.candour.web.policy.parts.OpenDraft;

/** Shows a review type of the draft as a diagram from which it is edited. */
@Path("p/{partnership}/policy/draft/pathway")
public class PathwayController extends AbstractPageController {
  @Inject DraftLoader drafts;
  @Inject ClosureService closureService;
  @Inject DraftService draftService;

  @GET
  public Response show(
      @QueryParam("at") @DefaultValue("") String at,
      @QueryParam("saved") @DefaultValue("") String saved) {
    OpenDraft draft = drafts.open(caller());
    Optional<Framework> framework = draft.read().lenientFramework();
    Optional<ReviewType> review = framework.flatMap(read -> EditorHeader.reviewAt(read, at));
    if (review.isEmpty()) {
      return PageResponses.redirectTo(draft.chaptersUrl());
    }
    ClosureView calendar = found(closureService.view(draft.caller().user()));
    return PageResponses.show(
        "policy/builder/pathway.vm",
        draft.page(review.get().name(), Link.to("Change your policy", draft.chaptersUrl())),
        new PathwayPageFactory(draft, framework.orElseThrow(), review.get())
            .page(
                saved,
                calendar.today(),
                calendar.calendar(),
                revision -> changesIn(draft, revision)));
  }

  /** Describes a revision's changes. Additions come first, because the others follow from them. */
  private List<String> changesIn(OpenDraft draft, int revision) {
    return parsed(draft, revision - 1)
        .flatMap(
            before -> parsed(draft, revision).flatMap(after -> DraftComparison.of(before, after)))
        .stream()
        .flatMap(comparison -> comparison.lines(Optional.empty()).stream())
        .sorted(Comparator.comparing(line -> line.risk() != ChangeLine.Risk.ADDITION))
        .map(ChangeLine::text)
        .toList();
  }

  private Optional<ParsedDraft> parsed(OpenDraft draft, int revision) {
    return draftService
        .text(draft.caller().user(), draft.draft().draft().id(), revision)
        .map(policy -> drafts.read(draft.caller(), policy.text()));
  }
}
