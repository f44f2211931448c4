package org.candour.api.packs;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import org.candour.api.filter.ApiCallerResolver;
import org.candour.api.filter.OutcomeResponses;
import org.candour.api.json.JsonRequest;
import org.candour.api.problem.ProblemException;
import org.candour.application.packs.PackService;
import org.candour.application.packs.PackTarget;
import org.candour.http.Heavy;
import org.candour.http.MaxBodySize;
import org.candour.http.PackDownloadResponse;

/** REST endpoint for a review's packs. */
@Path("partnerships/{partnership}/cases/{reference}/reviews/{review}/packs")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class ReviewPacksResource {
  @Inject ApiCallerResolver callers;
  @Inject PackService desk;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @PathParam("review")
  String review = "";

  private PackTarget of() {
    return new PackTarget.OfReview(reference, review);
  }

  @GET
  @Heavy
  public PacksResponse list() {
    return desk.list(callers.tenantUser(partnership), of())
        .map(PacksResponse::of)
        .orElseThrow(ProblemException::notFound);
  }

  /** Creates a pack from the material not yet in one. */
  @POST
  @Heavy
  public Response create(@Context UriInfo here) {
    return OutcomeResponses.createdWithoutETag(
        desk.make(callers.tenantUser(partnership), of()),
        here,
        view -> Integer.toString(view.packs().size()),
        PacksResponse::of);
  }

  @GET
  @Path("{number}")
  @Heavy
  public PackResponse get(@PathParam("number") int number) {
    return desk.view(callers.tenantUser(partnership), of(), number)
        .map(PackResponse::of)
        .orElseThrow(ProblemException::notFound);
  }

  /** Saves the caller's private note on a part of the pack. */
  @POST
  @Path("{number}/notes")
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(PackNoteRequestHandler.MAX_BODY_BYTES)
  @Heavy
  public PackResponse note(@PathParam("number") int number, JsonRequest form) {
    return PackNoteRequestHandler.save(desk, callers.tenantUser(partnership), of(), number, form);
  }

  /** Requests generation of the PDF. */
  @POST
  @Path("{number}/pdf")
  @Heavy
  public PackResponse requestPdf(@PathParam("number") int number) {
    return desk.requestPdf(callers.tenantUser(partnership), of(), number)
        .map(PackResponse::of)
        .orElseThrow(ProblemException::notFound);
  }

  /** Downloads the PDF once it has been generated. */
  @GET
  @Path("{number}/pdf")
  @Produces(MediaType.WILDCARD)
  public Response downloadPdf(@PathParam("number") int number) {
    return desk.open(callers.tenantUser(partnership), of(), number)
        .map(PackDownloadResponse::of)
        .orElseThrow(ProblemException::notFound);
  }
}
