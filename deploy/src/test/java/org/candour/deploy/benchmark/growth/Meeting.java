package org.candour.deploy.benchmark.growth;

import java.time.Instant;
import java.util.Map;

/** A generated meeting of a group. */
record Meeting(Partnership partnership, String body, String id) {
  static Meeting book(Partnership partnership, String body, Instant startsAt) {
    String id =
        partnership
            .unit()
            .post(
                "/bodies/" + body + "/meetings",
                "{'startsAt': '%s', 'mode': 'in-room'}".formatted(startsAt))
            .at("/meeting");
    return new Meeting(partnership, body, id);
  }

  /** Returns the API's path of something in the meeting. */
  String path(String below) {
    return "/bodies/" + body + "/meetings/" + id + below;
  }

  Answer page(String below) {
    return partnership.unit().page("/meetings/" + body + "/" + id + below);
  }

  Answer get(String below) {
    return partnership.unit().get(path(below));
  }

  Answer post(String below, String json) {
    return partnership.unit().post(path(below), json);
  }

  /** Records that these members have come, each of whom is listed under their seat. */
  void arrive(Map<String, User> seats) {
    seats.forEach(
        (seat, member) ->
            post(
                "/entries",
                "{'do': 'arrive', 'person': '%s', 'seat': '%s', 'as': 'member', 'mode': 'in-room'}"
                    .formatted(member.id(), seat)));
  }

  /** Records a decision for which all of these members voted. */
  void decide(String item, String option, String answers, Map<String, User> seats) {
    String votes =
        Json.array(
            seats.entrySet(),
            seat ->
                "{'person': '%s', 'seat': '%s', 'ballot': 'aye'}"
                    .formatted(seat.getValue().id(), seat.getKey()));
    partnership
        .unit()
        .postUnchanged(
            path(""),
            "{'do': 'decide-item', 'item': '%s', 'option': '%s', 'answers': %s, 'votes': %s}"
                .formatted(item, option, answers, votes));
  }

  /** Puts a step of a case on the agenda, and returns the whole agenda. */
  Answer list(Case aCase, String step) {
    return post(
        "/entries",
        "{'do': 'list-item', 'reference': '%s', 'review': 'review-1', 'step': '%s'}"
            .formatted(aCase.reference(), step));
  }
}
