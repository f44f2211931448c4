package org.candour.application.meetings.packs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.RequestContext;
import org.candour.application.meetings.business.AgendaLine;
import org.candour.engine.Engine;
import org.candour.engine.meetings.AgendaOrder;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.BusinessAgenda;
import org.candour.engine.meetings.MeetingStatus;

/** Compares the items that a user sees on a pack's agenda with the meeting's agenda today. */
record ItemsTakenOff(RequestContext request, PackContent content, PackRow pack) {

  /** Returns a sentence for each item that has gone. A cancelled meeting has no agenda to leave. */
  List<String> sentences() {
    if (content.agenda().isEmpty()) {
      return List.of();
    }
    MeetingStatus held = content.atMeeting().orElseThrow().status();
    if (held.cancelled()) {
      return List.of();
    }
    PartnershipData data = request.data();
    BodyFile bodyFile =
        data.bodyFile(
            held.body(), data.bodyJournal(held.body()), Optional.of(held.meeting()), request.now());
    MeetingStatus today = Engine.assess(bodyFile, held.meeting(), request.now()).orElseThrow();
    AgendaOrder order = AgendaOrder.of(BusinessAgenda.of(bodyFile), today);
    List<String> sentences = new ArrayList<>();
    for (int i = 0; i < content.agenda().size(); i++) {
      AgendaLine line = content.agenda().get(i);
      if (order.numberOf(line.id()).isEmpty() && !isPutBack(line, today)) {
        sentences.add(
            "Item "
                + line.number()
                + " ("
                + content.meeting().orElseThrow().items().get(i).title()
                + ") has been taken off the agenda since this pack was "
                + (pack.sent().isPresent() ? "sent." : "created."));
      }
    }
    return sentences;
  }

  private static boolean isPutBack(AgendaLine line, MeetingStatus today) {
    return line instanceof AgendaLine.OfCase former
        && today.items().stream()
            .anyMatch(
                item ->
                    item.caseId().equals(former.item().caseId())
                        && item.review().equals(former.item().review())
                        && item.step().equals(former.item().step()));
  }
}
