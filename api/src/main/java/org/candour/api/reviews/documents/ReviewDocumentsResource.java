package org.candour.api.reviews.documents;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.CommentCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.reviews.documents.DocumentService;
import org.candour.http.MaxBodySize;

/** REST endpoint for the documents of a review and the comments on their drafts. */
@Path("partnerships/{partnership}/cases/{reference}/reviews/{review}/documents")
public class ReviewDocumentsResource extends AbstractResource {
  @Inject DocumentService documentService;

  @GET
  public ReviewDocumentsResponse list() {
    return documentService
        .view(user(), reference)
        .filter(view -> view.caseView().assessment().review(review).isPresent())
        .map(view -> ReviewDocumentsResponse.of(view, review, documentService))
        .orElseThrow(ProblemException::notFound);
  }

  /** Circulates a draft, comments on it or answers a comment, as selected by {@code do}. */
  @POST
  @Path("{document}/entries")
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(ONE_NARRATIVE)
  public Response write(@PathParam("document") String document, JsonRequest json) {
    TenantUser user = caller().user();
    CommentCommand command = CommentCommandParser.read(json, review, document);
    CommandOptions options = commandOptions().sharing(json);
    json.validate();
    return OutcomeResponses.okWithoutETag(
        documentService.execute(user, reference, command, options),
        view -> ReviewDocumentsResponse.of(view, review, documentService));
  }
}
