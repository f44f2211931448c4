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
import jakarta.ws.rs.core.SecurityContext;
import jakarta.ws.rs.core.UriInfo;
import org.candour.config.prose.PolicyChapter;
import org.candour.web.common.Link;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;

/** Shows the draft chapter by chapter, and searches all chapters. */
@Path("p/{partnership}/policy/draft/chapters")
@Controller
@RequestScoped
public class ChapterController {
  @Inject DraftLoader drafts;
  @Inject PageResponses pages;

  @PathParam("partnership")
  String partnership = "";

  @GET
  public Response all(@Context UriInfo here, @Context SecurityContext security) {
    OpenDraft draft = drafts.open(partnership, security);
    String wanted = new FormData(here.getQueryParameters()).text("q");
    return pages.show(
        "policy/parts/chapters.vm",
        draft.page("Change your policy"),
        ChaptersPage.of(draft, wanted));
  }

  @GET
  @Path("{chapter}")
  public Response show(@PathParam("chapter") String id, @Context SecurityContext security) {
    OpenDraft draft = drafts.open(partnership, security);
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
    return pages.show(
        "policy/parts/chapter.vm",
        draft.page(chapter.title(), Link.to("Chapters", draft.chaptersUrl())),
        ChapterPage.of(draft, chapter));
  }
}
