package org.candour.application.meetings.packs;

import java.time.Instant;
import java.time.LocalDate;
import java.time.format.TextStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.request.RequestContext;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.business.AgendaLine;
import org.candour.application.meetings.business.BusinessPassages;
import org.candour.application.meetings.business.BusinessView;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.Passage.Labelled.Row;
import org.candour.domain.body.ChairNotSet;
import org.candour.domain.body.ChairRotates;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.body.Register;
import org.candour.domain.body.Seat;
import org.candour.domain.criteria.Facts;
import org.candour.domain.journal.AgendaEvent;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.LondonTime;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.Invitees;
import org.candour.engine.meetings.MeetingDetails;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.engine.text.NameComparator;

/**
 * What page 1 says of a meeting. Its time and place are kept up to date; its agenda, chair,
 * invitees and names are as they were when the pack was created.
 *
 * @param arrangements the rows for its time, place and chair
 * @param invited a row for each agency; empty for a reader who attends for one item only
 * @param decided the ids of the cases whose items had all been concluded
 */
record PackMeeting(
    String group,
    String day,
    List<Row> arrangements,
    List<Item> items,
    List<Row> invited,
    String weekday,
    List<String> decided) {

  /**
   * One item of the agenda.
   *
   * @param key what its papers are listed under
   * @param name what the head of each of its pages calls it
   * @param toDecide how the panel on page 1 names it; empty if it is not a decision
   */
  record Item(String key, String number, String title, String note, String name, String toDecide) {

    private Item late(boolean isLate) {
      return isLate
          ? new Item(
              key,
              number,
              title,
              ("Added after the pack was sent\n" + note).strip(),
              name,
              toDecide)
          : this;
    }
  }

  static PackMeeting of(
      RequestContext request,
      MeetingView view,
      Optional<BusinessView> business,
      MeetingAsPacked packed,
      List<AgendaLine> lines,
      List<PackReview> reviews,
      Instant made) {
    Map<String, String> names = request.data().namesAt(made);
    List<Row> arrangements = new ArrayList<>();
    arrangements.add(timeAndPlace(view));
    List<Passage> chairs =
        chairs(packed, names).map(Passage.Words::new).collect(Collectors.toList());
    if (!chairs.isEmpty()) {
      arrangements.add(new Row("Chair", true, "", chairs));
    }
    List<Item> items = new ArrayList<>();
    for (AgendaLine line : lines) {
      if (line instanceof AgendaLine.OfCase listed) {
        items.add(ofCase(listed, reviews).late(view.order().isLate(line.id())));
      } else if (line instanceof AgendaLine.OfBusiness listed) {
        items.add(ofBusiness(listed, business.orElseThrow()).late(view.order().isLate(line.id())));
      }
    }
    LocalDate day = view.status().startsAt().day();
    return new PackMeeting(
        packed.status().bodyName(),
        LondonTime.format(day),
        arrangements,
        items,
        business.isPresent() ? invited(packed, names) : List.of(),
        day.getDayOfWeek().getDisplayName(TextStyle.FULL, Locale.UK),
        decided(view, made));
  }

  private static List<String> decided(MeetingView view, Instant made) {
    MeetingStatus meeting = view.status();
    Set<String> concluded =
        view.history().stream()
            .filter(entry -> !entry.metadata().recorded().isAfter(made))
            .flatMap(
                entry ->
                    entry.event() instanceof AgendaEvent.ItemConcluded
                            || entry.event() instanceof AgendaEvent.ItemDeferred
                        ? Stream.of(((AgendaEvent) entry.event()).item())
                        : Stream.<String>empty())
            .collect(Collectors.toSet());
    Set<String> open =
        meeting.items().stream()
            .filter(item -> item.concluded().isEmpty() || !concluded.contains(item.item()))
            .map(MeetingStatus.ItemStanding::caseId)
            .collect(Collectors.toSet());
    return meeting.items().stream()
        .map(MeetingStatus.ItemStanding::caseId)
        .filter(id -> !open.contains(id))
        .toList();
  }

  private static Item ofCase(AgendaLine.OfCase line, List<PackReview> reviews) {
    String key = PackReview.item(line.item().caseId(), line.item().review());
    String name =
        reviews.stream()
            .filter(review -> review.item().equals(key))
            .map(PackReview::name)
            .findFirst()
            .orElse(line.label().reference());
    String inSentence = name.equals(line.label().reference()) ? name : Sentence.uncapitalise(name);
    String step = line.label().stepName();
    return new Item(
        key,
        line.number(),
        name + ": " + step,
        line.label().isForDecision() ? "For decision" : "For discussion",
        inSentence,
        line.label().isForDecision() ? step + " for " + inSentence : "");
  }

  private static Item ofBusiness(AgendaLine.OfBusiness line, BusinessView business) {
    BusinessView.Item item = line.item();
    String note =
        (new BusinessPassages(business).labels(item) + "\n" + item.item().details().summary())
            .strip();
    return new Item(line.id(), line.number(), item.title(), note, "", "");
  }

  private static Row timeAndPlace(MeetingView view) {
    MeetingDetails details = view.details().heldAs(view.status().mode());
    List<String> words = new ArrayList<>();
    if (view.status().startsAt() instanceof AtInstant at) {
      String until =
          details.minutes().isEmpty()
              ? ""
              : " to " + LondonTime.formatTime(details.end(at.start()));
      words.add(LondonTime.formatTime(at.start()) + until);
    }
    String online = details.place().isEmpty() ? "online" : " and online";
    String place =
        details.place()
            + (details.link().isEmpty() && view.status().mode() != MeetingMode.REMOTE
                ? ""
                : online);
    String label = place.isEmpty() ? "Time" : words.isEmpty() ? "Place" : "Time and place";
    if (!place.isEmpty()) {
      words.add(place);
    }
    return Row.named(
        label,
        new Passage.Words(
            words.isEmpty() ? "Not recorded" : Sentence.capitalise(String.join(", ", words))));
  }

  /** Names the recorded or expected chair, or else gives the policy's rule if it has one. */
  private static Stream<String> chairs(MeetingAsPacked packed, Map<String, String> names) {
    MeetingStatus then = packed.status();
    Function<PersonId, String> name = person -> PersonNames.nameOf(names, person);
    if (then.chair().isPresent()) {
      return then.chair().map(name).stream();
    }
    boolean unset =
        packed
            .framework()
            .body(then.body())
            .filter(body -> body.chair() instanceof ChairNotSet)
            .isPresent();
    return then.items().stream()
        .filter(item -> !unset)
        .map(item -> item.designatedChair().map(name).orElse(inBrief(item.chair(), packed)))
        .distinct();
  }

  /** A rotation that takes its usual course needs no explanation. */
  private static String inBrief(String explanation, MeetingAsPacked packed) {
    MeetingStatus then = packed.status();
    LocalDate day = then.startsAt().day();
    Register register = packed.framework().register();
    return packed.framework().body(then.body()).map(body -> body.chair()).orElse(null)
                instanceof ChairRotates rotation
            && rotation.chair(Facts.none(), day, register).message().equals(explanation)
        ? rotation.whoseTurn(day, register)
        : Sentence.capitalise(explanation);
  }

  private static List<Row> invited(MeetingAsPacked packed, Map<String, String> names) {
    BodyFile bodyFile = packed.bodyFile();
    MeetingStatus then = packed.status();
    Set<String> advisory =
        packed.framework().body(then.body()).stream()
            .flatMap(body -> body.seats().stream())
            .filter(seat -> !seat.countsOrVotes())
            .map(Seat::name)
            .collect(Collectors.toSet());
    Map<String, List<String>> groups = new TreeMap<>(NameComparator.UK);
    List<String> advisers = new ArrayList<>();
    List<String> others = new ArrayList<>();
    for (Invitees.Invitee invitee : new Invitees(bodyFile, then).all()) {
      Optional<String> agency =
          bodyFile.appointments().agenciesOf(invitee.person(), then.startsAt().day()).stream()
              .sorted()
              .map(packed.framework().register()::agencyName)
              .findFirst()
              .filter(found -> !advisory.containsAll(invitee.seats()));
      agency
          .map(found -> groups.computeIfAbsent(found, key -> new ArrayList<>()))
          .orElse(
              !invitee.seats().isEmpty() && advisory.containsAll(invitee.seats())
                  ? advisers
                  : others)
          .add(PersonNames.nameOf(names, invitee.person()));
    }
    List<Row> rows = new ArrayList<>();
    groups.forEach((agency, people) -> rows.add(people(agency, people)));
    if (!advisers.isEmpty()) {
      rows.add(people("Advisers", advisers));
    }
    if (!others.isEmpty()) {
      rows.add(people("Others", others));
    }
    return rows;
  }

  private static Row people(String label, List<String> names) {
    return Row.named(
        label, new Passage.Words(Sentence.and(names.stream().sorted(NameComparator.UK).toList())));
  }
}
