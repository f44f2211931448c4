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

/** How long records are kept, for the business unit. */
@Path("partnerships/{partnership}/retention")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class RetentionResource {
  private static final String CASE = "cases/{reference}";
  private static final String MEETING = "bodies/{body}/meetings/{meeting}";

  /** A reason is a narrative. */
  private static final int NARRATIVE = 128 * 1024;

  @Inject ApiCallers callers;
  @Inject Casework casework;

  @PathParam("partnership")
  String partnership = "";

  /** What is past its time, and what is on hold. */
  @GET
  public RetentionBody.ListBody list() {
    return casework
        .retention()
        .list(callers.in(partnership))
        .map(RetentionBody.ListBody::of)
        .orElseThrow(Stopped::notFound);
  }

  /** Of one case. */
  @GET
  @Path(CASE)
  public RetentionBody ofCase(@PathParam("reference") String reference) {
    return view(new RecordOf.Case(reference));
  }

  /** Put it on hold, lift that, or erase it. */
  @POST
  @Path(CASE + "/entries")
  @Consumes(MediaType.APPLICATION_JSON)
  @AtMost(NARRATIVE)
  public Response onCase(
      @PathParam("reference") String reference, Form form, @Context HttpHeaders headers) {
    return act(new RecordOf.Case(reference), form, headers);
  }

  /** Of one meeting. */
  @GET
  @Path(MEETING)
  public RetentionBody ofMeeting(
      @PathParam("body") String body, @PathParam("meeting") String meeting) {
    return view(new RecordOf.Meeting(body, meeting));
  }

  /** Put it on hold, lift that, or erase it. */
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
   * Of one person. What the sign-in calls somebody may hold any sign, so it is no part of a path.
   */
  @GET
  @Path("people")
  public RetentionBody ofPerson(@QueryParam("person") @Nullable String person) {
    return view(person(person));
  }

  /** Put them on hold, lift that, or erase what is known of them. */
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
