package org.candour.web.policy.parts;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import org.candour.config.prose.PolicyChapter;
import org.candour.web.common.AbstractController;
import org.candour.web.common.Link;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;

/** Shows the draft chapter by chapter, and searches all chapters. */
@Path("p/{partnership}/policy/draft/chapters")
@Controller
@RequestScoped
public class ChapterController extends AbstractController {
  @Inject DraftLoader drafts;

  @GET
  public Response all(@Context UriInfo here) {
    OpenDraft draft = drafts.open(caller());
    String wanted = new FormData(here.getQueryParameters()).text("q");
    return PageResponses.show(
        "policy/parts/chapters.vm",
        draft.page("Change your policy"),
        ChaptersPage.of(draft, wanted));
  }

  @GET
  @Path("{chapter}")
  public Response show(@PathParam("chapter") String id) {
    OpenDraft draft = drafts.open(caller());
    PolicyChapter chapter =
        draft
            .read()
            .policy()
            .flatMap(
                policy ->
                    policy.chapters().stream()
                        .filter(policyChapter -> policyChapter.id().equals(id))
                        .findFirst())
            .orElseThrow(NotFoundException::new);
    return PageResponses.show(
        "policy/parts/chapter.vm",
        draft.page(chapter.title(), Link.to("Chapters", draft.chaptersUrl())),
        ChapterPage.of(draft, chapter));
  }
}
