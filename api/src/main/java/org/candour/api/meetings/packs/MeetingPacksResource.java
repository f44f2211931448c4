package org.candour.api.meetings.packs;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.HashMap;
import java.util.Map;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.view.FrameworkAnswerParsers;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.PackCommand;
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
    PackCommand.SendPack command = new PackCommand.SendPack(answers(json));
    CommandOptions options = commandOptions().idempotencyKeyOnly();
    json.validate();
    return OutcomeResponses.okWithoutETag(
        packs.send(user(), target(), command, options), this::response);
  }

  private Map<String, Value> answers(JsonRequest json) {
    var parsers = FrameworkAnswerParsers.questions(requireDispatch().meeting().framework());
    Map<String, Value> answers = new HashMap<>(parsers.parseAll(json, "answers"));
    json.objects(
            "cases", each -> Map.entry(each.text("reference"), parsers.parseAll(each, "answers")))
        .forEach(
            ofCase ->
                ofCase
                    .getValue()
                    .forEach(
                        (id, answer) ->
                            answers.put(PackCommand.SendPack.keyFor(id, ofCase.getKey()), answer)));
    return answers;
  }

  private PackDispatch requireDispatch() {
    return found(packs.dispatch(user(), target()));
  }

  private PackDispatchResponse response(PackDispatch dispatch) {
    return PackDispatchResponse.of(dispatch, email.hasServer());
  }
}
