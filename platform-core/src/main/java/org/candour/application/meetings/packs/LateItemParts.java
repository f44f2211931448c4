package org.candour.application.meetings.packs;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.Ids;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.business.AgendaLine;
import org.candour.document.write.pdf.Passage;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;

/**
 * Announces the items that joined an agenda after its pack was sent. Each is a part of its own, so
 * that even an item with no paper makes the sent pack out of date.
 */
record LateItemParts(RequestContext request, MeetingView meeting) {

  List<PackedPart> among(List<AgendaLine> lines) {
    List<PackedPart> parts = new ArrayList<>();
    Instant sent = firstSent();
    for (AgendaLine line : lines) {
      if (!meeting.order().isLate(line.id()) && !wasRaisedAfter(line, sent)) {
        continue;
      }
      if (line instanceof AgendaLine.OfBusiness ordinary) {
        parts.add(part(line, ordinary.item().title(), ordinary.item().item().details().summary()));
      } else if (line instanceof AgendaLine.OfCase inCase && sharesPapers(inCase.item())) {
        parts.add(part(line, inCase.label().stepName() + ": " + inCase.label().reference(), ""));
      }
    }
    return parts;
  }

  /** Returns when the first pack was sent. An earlier release did not record what was in it. */
  private Instant firstSent() {
    String body = meeting.status().body();
    String about = new PackTarget.OfMeeting(body, meeting.status().meeting()).about();
    return request
        .repository(PackRepository.class)
        .of(request.partnership(), Ids.ofBody(body), about)
        .stream()
        .flatMap(pack -> pack.sent().stream())
        .findFirst()
        .orElse(Instant.MAX);
  }

  private static boolean wasRaisedAfter(AgendaLine line, Instant sent) {
    return line instanceof AgendaLine.OfBusiness ordinary
        && ordinary
            .item()
            .item()
            .raised()
            .filter(entry -> entry.metadata().recorded().isAfter(sent))
            .isPresent();
  }

  /** Any other case arrives with papers of its own. */
  private boolean sharesPapers(ItemStanding item) {
    return meeting.status().items().stream()
        .anyMatch(
            other -> !other.item().equals(item.item()) && other.caseId().equals(item.caseId()));
  }

  private static PackedPart part(AgendaLine line, String title, String summary) {
    List<Passage> passages = new ArrayList<>();
    passages.add(
        new Passage.Words(
            "Item "
                + line.number()
                + ", "
                + title
                + ", was added to the agenda after the pack was sent."));
    if (!summary.isEmpty()) {
      passages.add(new Passage.Words(summary));
    }
    return new PackedPart(
        "item-" + line.id(),
        "",
        "",
        "Item " + line.number() + ": " + title,
        "",
        PackedPart.compiled(passages),
        passages,
        Optional.empty());
  }
}
