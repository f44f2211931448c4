package org.candour.web.cases.letters;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import org.candour.application.Casework;
import org.candour.application.cases.letters.LetterKind;
import org.candour.http.DownloadResponses;
import org.candour.http.Heavy;
import org.candour.web.common.PageCallerResolver;

/**
 * Downloads a letter as a Word document or PDF. It renders no page, so it is not an MVC controller.
 */
@Path(
    "p/{partnership}/cases/{reference}/reviews/{review}/letters/{letter: national|agency|referrer}")
@RequestScoped
public class LetterDownload {
  @Inject Casework casework;

  @GET
  @Heavy
  public Response letter(
      @PathParam("partnership") String partnership,
      @PathParam("reference") String reference,
      @PathParam("review") String review,
      @PathParam("letter") String letter,
      @QueryParam("agency") @DefaultValue("") String agency,
      @QueryParam("format") @DefaultValue("") String format,
      @Context SecurityContext security) {
    return LetterKind.of(letter)
        .flatMap(
            kind ->
                casework
                    .letters()
                    .write(
                        PageCallerResolver.tenantUser(partnership, security),
                        reference,
                        review,
                        kind,
                        agency))
        .map(
            paper ->
                format.equals("pdf") ? DownloadResponses.pdf(paper) : DownloadResponses.word(paper))
        .orElseThrow(NotFoundException::new);
  }
}
