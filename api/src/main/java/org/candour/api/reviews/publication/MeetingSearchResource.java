package org.candour.api.reviews.publication;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.reviews.publication.PublicationService;

/** REST endpoint for searching the public part of a meeting before it is published. */
@Path("partnerships/{partnership}/bodies/{body}/meetings/{meeting}/public-search")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class MeetingSearchResource extends AbstractResource {
  @Inject PublicationService publications;

  /** What was found in the page's text and in each paper. */
  public record MeetingSearchResponse(List<PublicationResponse.SearchResponse> search) {}

  @GET
  public MeetingSearchResponse get(
      @PathParam("body") String body, @PathParam("meeting") String meeting) {
    return new MeetingSearchResponse(
        publications
            .ofMeeting(user(), body, meeting)
            .view()
            .orElseThrow(ProblemException::notFound)
            .search()
            .parts()
            .stream()
            .map(PublicationResponse.SearchResponse::of)
            .toList());
  }
}
