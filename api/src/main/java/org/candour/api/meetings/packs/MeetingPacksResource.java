package org.candour.api.meetings.packs;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.json.JsonAnswerParser;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.view.FrameworkAnswerParsers;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.PackCommand;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.packs.PackDispatch;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.domain.criteria.Value;
import org.candour.http.Heavy;

/** REST endpoint for a meeting's packs. */
@Path("partnerships/{partnership}/bodies/{body}/meetings/{meeting}/packs")
public class MeetingPacksResource extends AbstractPacksResource {

  @Inject EmailAvailability email;

  @Override
  PackTarget.OfMeeting target() {
    return new PackTarget.OfMeeting(body, meeting);
  }

  /** Returns who the pack goes to and which tasks sending it completes. */
  @GET
  @Path("dispatch")
  @Heavy
  public PackDispatchResponse dispatch() {
    return response(requireDispatch());
  }

  /** Sends the pack to the meeting's members. */
  @POST
  @Path("dispatch")
  @Consumes(MediaType.APPLICATION_JSON)
  @Heavy
  public Response send(JsonRequest json) {
    MeetingView meeting = requireDispatch().meeting();
    PackCommand.SendPack command =
        command(
            json,
            FrameworkAnswerParsers.questions(meeting.framework()),
            meeting.cases().values().stream().map(MeetingView.CaseLabel::reference).toList());
    CommandOptions options = commandOptions().idempotencyKeyOnly();
    json.validate();
    return OutcomeResponses.okWithoutETag(
        packs.send(user(), target(), command, options), this::response);
  }

  /**
   * Parses the answers for all cases and for single ones. Errors are collected in the request.
   *
   * @param onAgenda the references of the cases that the sender sees on the agenda
   */
  static PackCommand.SendPack command(
      JsonRequest json, JsonAnswerParser parsers, List<String> onAgenda) {
    Map<String, Value> answers = new HashMap<>(parsers.parseAll(json, "answers"));
    Set<String> unanswered = new HashSet<>(onAgenda);
    json.objects("cases", each -> answersOfCase(each, parsers, unanswered))
        .forEach(answers::putAll);
    return new PackCommand.SendPack(answers);
  }

  private static Map<String, Value> answersOfCase(
      JsonRequest json, JsonAnswerParser parsers, Set<String> unanswered) {
    String reference = json.text("reference");
    if (!reference.isEmpty() && !unanswered.remove(reference)) {
      json.addError(
          "reference",
          "is not on the agenda, or is given twice.",
          "Name each case once, by its reference on the agenda.");
    }
    Map<String, Value> answers = new HashMap<>();
    parsers
        .parseAll(json, "answers")
        .forEach((id, answer) -> answers.put(PackCommand.SendPack.keyFor(id, reference), answer));
    return answers;
  }

  private PackDispatch requireDispatch() {
    return found(packs.dispatch(user(), target()));
  }

  private PackDispatchResponse response(PackDispatch dispatch) {
    return PackDispatchResponse.of(dispatch, email.hasServer());
  }
}
