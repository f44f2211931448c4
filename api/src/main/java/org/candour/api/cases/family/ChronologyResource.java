package org.candour.api.cases.family;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.ChronologyDocuments;
import org.candour.application.common.store.ReadKind;
import org.candour.http.DownloadResponses;
import org.candour.http.Heavy;

/** REST endpoint for the merged chronology of a case. */
@Path("partnerships/{partnership}/cases/{reference}/chronology")
@RequestScoped
public class ChronologyResource extends AbstractResource {
  @Inject CaseService caseService;

  @GET
  @Produces(MediaType.APPLICATION_JSON)
  public ChronologyResponse read() {
    return ChronologyResponse.of(open());
  }

  @GET
  @Path("word")
  @Heavy
  public Response word() {
    return DownloadResponses.word(ChronologyDocuments.of(open()).paper());
  }

  @GET
  @Path("excel")
  @Heavy
  public Response excel() {
    return DownloadResponses.workbook(ChronologyDocuments.of(open()).workbook());
  }

  private CaseView open() {
    return caseService
        .view(user(), reference, ReadKind.PAPER)
        .orElseThrow(ProblemException::notFound);
  }
}
