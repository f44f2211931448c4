package org.candour.api.retention;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.candour.api.edge.ApiCallers;
import org.candour.api.edge.Settled;
import org.candour.api.edge.TermsOf;
import org.candour.api.json.Form;
import org.candour.api.problem.Stopped;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.retention.RecordOf;
import org.candour.edge.AtMost;
import org.jspecify.annotations.Nullable;

/** REST endpoint with which the business unit manages record retention. */
@Path("partnerships/{partnership}/retention")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class RetentionResource {
  private static final String CASE = "cases/{reference}";
  private static final String MEETING = "bodies/{body}/meetings/{meeting}";

  /** Body size limit in bytes, enough for a narrative reason. */
  private static final int NARRATIVE = 128 * 1024;

  @Inject ApiCallers callers;
  @Inject Casework casework;

  @PathParam("partnership")
  String partnership = "";

  /** Lists the records past their retention period and those on hold. */
  @GET
  public RetentionBody.ListBody list() {
    return casework
        .retention()
        .list(callers.in(partnership))
        .map(RetentionBody.ListBody::of)
        .orElseThrow(Stopped::notFound);
  }

  /** Returns a case's retention status. */
  @GET
  @Path(CASE)
  public RetentionBody ofCase(@PathParam("reference") String reference) {
    return view(new RecordOf.Case(reference));
  }

  /** Places or lifts a hold on a meeting, or erases it. */
  @POST
  @Path(CASE + "/entries")
  @Consumes(MediaType.APPLICATION_JSON)
  @AtMost(NARRATIVE)
  public Response onCase(
      @PathParam("reference") String reference, Form form, @Context HttpHeaders headers) {
    return act(new RecordOf.Case(reference), form, headers);
  }

  /** Returns a meeting's retention status. */
  @GET
  @Path(MEETING)
  public RetentionBody ofMeeting(
      @PathParam("body") String body, @PathParam("meeting") String meeting) {
    return view(new RecordOf.Meeting(body, meeting));
  }

  /** Places or lifts a hold on a meeting, or erases it. */
  @POST
  @Path(MEETING + "/entries")
  @Consumes(MediaType.APPLICATION_JSON)
  @AtMost(NARRATIVE)
  public Response onMeeting(
      @PathParam("body") String body,
      @PathParam("meeting") String meeting,
      Form form,
      @Context HttpHeaders headers) {
    return act(new RecordOf.Meeting(body, meeting), form, headers);
  }

  /**
   * Returns a person's retention status. The ID is a query parameter because an OIDC subject may
   * contain any character.
   */
  @GET
  @Path("people")
  public RetentionBody ofPerson(@QueryParam("person") @Nullable String person) {
    return view(person(person));
  }

  /** Places or lifts a hold on a person, or erases their personal data. */
  @POST
  @Path("people/entries")
  @Consumes(MediaType.APPLICATION_JSON)
  @AtMost(NARRATIVE)
  public Response onPerson(
      @QueryParam("person") @Nullable String person, Form form, @Context HttpHeaders headers) {
    return act(person(person), form, headers);
  }

  private static RecordOf person(@Nullable String id) {
    return RecordOf.Person.called(id).orElseThrow(Stopped::notFound);
  }

  private RetentionBody view(RecordOf of) {
    return casework
        .retention()
        .view(callers.in(partnership), of)
        .map(RetentionBody::of)
        .orElseThrow(Stopped::notFound);
  }

  private Response act(RecordOf of, Form form, HttpHeaders headers) {
    Who who = callers.in(partnership);
    Command.OnRetention command = RetentionForms.read(form);
    Terms terms = new TermsOf(headers).now();
    form.done();
    return Settled.plainly(
        casework.retention().on(who, of, command, terms), Response.Status.OK, RetentionBody::of);
  }
}
