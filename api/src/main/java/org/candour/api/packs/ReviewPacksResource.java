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
import org.candour.api.edge.ApiCallers;
import org.candour.api.edge.Settled;
import org.candour.api.json.Form;
import org.candour.api.problem.Stopped;
import org.candour.casework.packs.PackDesk;
import org.candour.casework.packs.PackOf;
import org.candour.edge.AtMost;
import org.candour.edge.Heavy;
import org.candour.edge.PackAnswer;

/** REST endpoint for a review's packs. */
@Path("partnerships/{partnership}/cases/{reference}/reviews/{review}/packs")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class ReviewPacksResource {
  @Inject ApiCallers callers;
  @Inject PackDesk desk;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @PathParam("review")
  String review = "";

  private PackOf of() {
    return new PackOf.OfReview(reference, review);
  }

  @GET
  @Heavy
  public PacksBody list() {
    return desk.list(callers.in(partnership), of())
        .map(PacksBody::of)
        .orElseThrow(Stopped::notFound);
  }

  /** Creates a pack from the material not yet in one. */
  @POST
  @Heavy
  public Response make(@Context UriInfo here) {
    return Settled.made(
        desk.make(callers.in(partnership), of()),
        here,
        view -> Integer.toString(view.packs().size()),
        PacksBody::of);
  }

  @GET
  @Path("{number}")
  @Heavy
  public PackBody one(@PathParam("number") int number) {
    return desk.view(callers.in(partnership), of(), number)
        .map(PackBody::of)
        .orElseThrow(Stopped::notFound);
  }

  /** Saves the caller's private note on a part of the pack. */
  @POST
  @Path("{number}/notes")
  @Consumes(MediaType.APPLICATION_JSON)
  @AtMost(PackNotes.LARGEST)
  @Heavy
  public PackBody note(@PathParam("number") int number, Form form) {
    return PackNotes.keep(desk, callers.in(partnership), of(), number, form);
  }

  /** Requests generation of the PDF. */
  @POST
  @Path("{number}/pdf")
  @Heavy
  public PackBody ask(@PathParam("number") int number) {
    return desk.ask(callers.in(partnership), of(), number)
        .map(PackBody::of)
        .orElseThrow(Stopped::notFound);
  }

  /** Downloads the PDF once it has been generated. */
  @GET
  @Path("{number}/pdf")
  @Produces(MediaType.WILDCARD)
  public Response file(@PathParam("number") int number) {
    return desk.open(callers.in(partnership), of(), number)
        .map(PackAnswer::of)
        .orElseThrow(Stopped::notFound);
  }
}
