package org.candour.web.reviews.publication;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.reviews.publication.PublicPageService;
import org.candour.http.DownloadResponses;
import org.candour.http.PublicUrl;
import org.candour.web.common.AbstractController;
import org.candour.web.common.PublicPage;
import org.candour.web.common.rendering.TemplateRenderer;

/** Serves a partnership's public page. It renders the page itself, so that no cookie is set. */
@Path("public/{partnership}")
@PublicPage
public class PublicSiteResource extends AbstractController {
  @Inject PublicPageService publicPage;
  @Inject TemplateRenderer templates;

  @GET
  public Response list(
      @QueryParam("kind") @DefaultValue("") String kind,
      @QueryParam("year") @DefaultValue("") String year,
      @QueryParam("theme") @DefaultValue("") String theme) {
    return respond(pages().list(kind, year, theme));
  }

  @GET
  @Path("feed")
  public Response feed() {
    return pages()
        .site()
        .map(
            site ->
                Response.ok(
                        new AtomFeed(site, PublicUrl.fromConfig(), templates.isDemo()).toXml(),
                        AtomFeed.TYPE)
                    .build())
        .orElseGet(() -> respond(pages().notFound()));
  }

  @GET
  @Path("releases/{release}")
  public Response release(@PathParam("release") String id) {
    return respond(pages().release(id));
  }

  @GET
  @Path("releases/{release}/files/{number}")
  public Response file(@PathParam("release") String id, @PathParam("number") String number) {
    return respond(pages().file(id, number));
  }

  private PublicSite pages() {
    return new PublicSite(publicPage, templates, partnership);
  }

  private Response respond(PublicSite.Reply reply) {
    if (reply instanceof PublicSite.Download download) {
      return DownloadResponses.published(
          download.title(),
          download.file(),
          out -> publicPage.writeTo(download.site(), download.file(), out));
    }
    PublicSite.Html page = (PublicSite.Html) reply;
    return Response.status(page.status())
        .type("text/html;charset=UTF-8")
        .entity(page.text())
        .build();
  }
}
