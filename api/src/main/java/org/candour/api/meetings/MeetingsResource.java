package org.candour.api.meetings;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import org.candour.api.edge.ApiCallers;
import org.candour.api.edge.Settled;
import org.candour.api.edge.TermsOf;
import org.candour.api.json.Form;
import org.candour.api.json.JsonBody;
import org.candour.api.problem.Stopped;
import org.candour.api.view.MeetingRowBody;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.meetings.AttendedRow;
import org.candour.casework.meetings.BodyView;
import org.candour.casework.meetings.MeetingView;
import org.candour.casework.request.Caller;
import org.candour.edge.AtMost;

/** REST endpoint for a partnership's bodies and their meetings. */
@Path("partnerships/{partnership}")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class MeetingsResource {
  private static final Settled<MeetingView> SETTLED =
      new Settled<>(MeetingBody::of, MeetingView::tag);

  private static final Settled<BodyView> BODY = new Settled<>(BodyBody::of, BodyView::tag);

  /** Body size limit in bytes. A decision may contain several narratives. */
  private static final int NARRATIVES = 256 * 1024;

  @Inject ApiCallers callers;
  @Inject Casework casework;

  /** Lists the meetings of all bodies. */
  @GET
  @Path("meetings")
  public Meetings list(@PathParam("partnership") String partnership) {
    Who who = callers.caller(partnership).who();
    return new Meetings(casework.lists().meetings(who).stream().map(MeetingRowBody::of).toList());
  }

  /** Lists the bodies in the framework in force. */
  @GET
  @Path("bodies")
  public Bodies bodies(@PathParam("partnership") String partnership) {
    return new Bodies(
        callers.caller(partnership).framework().bodies().values().stream()
            .map(its -> new BodyRow(its.body().id(), its.body().name()))
            .toList());
  }

  /** Returns a body's programme of meetings, duties and standing agenda. */
  @GET
  @Path("bodies/{body}")
  public Response body(
      @PathParam("partnership") String partnership, @PathParam("body") String body) {
    return casework
        .duties()
        .of(callers.in(partnership), body)
        .map(view -> BODY.ok(view).build())
        .orElseThrow(Stopped::notFound);
  }

  /** Returns the attendance record of a body's members. */
  @GET
  @Path("bodies/{body}/attendance")
  public Attendance attendance(
      @PathParam("partnership") String partnership, @PathParam("body") String body) {
    Caller caller = callers.caller(partnership);
    if (caller.framework().body(body).isEmpty()) {
      throw Stopped.notFound();
    }
    return new Attendance(casework.meetings().attendance(caller.who(), body));
  }

  /** Calls a meeting. */
  @POST
  @Path("bodies/{body}/meetings")
  @Consumes(MediaType.APPLICATION_JSON)
  public Response call(
      @PathParam("partnership") String partnership,
      @PathParam("body") String body,
      Form form,
      @Context HttpHeaders headers,
      @Context UriInfo here) {
    Who who = callers.in(partnership);
    Command.CallMeeting calls = MeetingForms.call(form, body);
    Terms terms = new TermsOf(headers).in(form);
    form.done();
    return SETTLED.created(
        casework.meetings().call(who, body, calls.startsAt(), calls.mode(), terms),
        here,
        view -> view.standing().meeting());
  }

  /** Returns a meeting with its items, its attendance and each item's quorum. */
  @GET
  @Path("bodies/{body}/meetings/{meeting}")
  public Response one(
      @PathParam("partnership") String partnership,
      @PathParam("body") String body,
      @PathParam("meeting") String meeting) {
    return casework
        .meetings()
        .view(callers.in(partnership), body, meeting)
        .map(view -> SETTLED.ok(view).build())
        .orElseThrow(Stopped::notFound);
  }

  /** Executes the meeting command selected by {@code do}. */
  @POST
  @Path("bodies/{body}/meetings/{meeting}/entries")
  @Consumes(MediaType.APPLICATION_JSON)
  @AtMost(NARRATIVES)
  public Response record(
      @PathParam("partnership") String partnership,
      @PathParam("body") String body,
      @PathParam("meeting") String meeting,
      Form form,
      @Context HttpHeaders headers) {
    Who who = callers.in(partnership);
    MeetingView view = casework.meetings().view(who, body, meeting).orElseThrow(Stopped::notFound);
    Command.OnMeeting command = MeetingForms.read(form, view.framework());
    Terms terms = new TermsOf(headers).in(form);
    form.done();
    return SETTLED.answer(
        casework.meetings().on(who, body, meeting, command, TermsOf.resting(command, terms)));
  }

  /** Members' attendance over the last twelve months. */
  public record Attendance(List<AttendedRow> members) implements JsonBody {}

  public record Bodies(List<BodyRow> bodies) implements JsonBody {}

  public record BodyRow(String body, String name) {}

  public record Meetings(List<MeetingRowBody> meetings) implements JsonBody {}
}
