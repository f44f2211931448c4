package org.candour.casework.cases;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.casework.journal.JournalWriter;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.Request;
import org.candour.casework.store.MeetingOfCase;
import org.candour.criteria.Facts;
import org.candour.criteria.Value;
import org.candour.engine.Engine;
import org.candour.engine.access.VisibleCase;
import org.candour.engine.involved.AccessManager;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.progress.WhenRead;
import org.candour.engine.ruling.Authority;
import org.candour.framework.Framework;
import org.candour.journal.Entry;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;

/** Builds the {@link CaseView} for a user. */
public record CaseViews(Request request) {
  /** The id of the fact that holds the case's pseudonym. */
  static final String KNOWN_AS = "known-as";

  private PartnershipId p() {
    return request.partnership();
  }

  /**
   * Returns the case filtered to what the caller may see.
   *
   * @param whole the unfiltered assessment at the time being viewed
   * @param current the current assessment
   */
  public CaseView ofCase(
      String id, PartnershipData.Journal journal, Assessment whole, Assessment current) {
    CaseFile caseFile = request.data().asCaseFile(id, journal);
    PersonId person = request.person();
    VisibleCase visible = Engine.seen(caseFile, whole, current, person);
    Assessment assessment = visible.assessment();
    return new CaseView(
        request.caller(),
        id,
        assessment.reference().orElse(""),
        title(
            visible.toDeclare().isEmpty() ? assessment.facts() : whole.facts(),
            assessment.reference().orElse("")),
        framework(assessment),
        request.data().history(),
        assessment,
        visible.journal(),
        visible.toDeclare().isEmpty()
            ? links(id).stream().filter(link -> isSeen(link, visible)).toList()
            : List.of(),
        request.data().names(),
        visible.unseen(),
        visible.withheld(),
        visible.partly(),
        answered(visible.journal()),
        new WhenRead<>(() -> List.copyOf(Engine.theirs(caseFile, assessment, person))),
        visible.papers(),
        visible.toDeclare(),
        visible.limited(),
        keeping(caseFile, current),
        JournalWriter.tag(journal.head()).hex());
  }

  private Set<Long> answered(List<Entry> journal) {
    return journal.stream()
        .filter(
            entry ->
                Authority.isOwnWord(entry, request.data().history(), request.data().appointments()))
        .map(Entry::place)
        .collect(Collectors.toSet());
  }

  private CaseView.Keeping keeping(CaseFile caseFile, Assessment current) {
    PersonId by = request.person();
    boolean answers = Engine.answers(caseFile, current, by);
    return new CaseView.Keeping(
        answers || Engine.declares(caseFile, current, by) || names(caseFile, current),
        answers ? Engine.access(caseFile).waiting().size() : 0);
  }

  /** Returns whether the caller may name representatives for any agency in the case. */
  private boolean names(CaseFile caseFile, Assessment current) {
    Authority today =
        Authority.at(request.now(), request.data().history(), request.data().appointments());
    Framework framework = request.caller().framework();
    return !new AccessManager(framework, today, current, request.person())
        .namesFor(caseFile)
        .isEmpty();
  }

  private static boolean isSeen(CaseView.MeetingLink link, VisibleCase visible) {
    return !visible.limited().contains(link.review())
        && visible.unseen().stream()
            .noneMatch(u -> u.review().equals(link.review()) && u.step().id().equals(link.step()));
  }

  public static String title(Facts facts, String reference) {
    return facts.of(KNOWN_AS) instanceof Value.Text text ? text.text() : "Case " + reference;
  }

  private Framework framework(Assessment assessment) {
    return JournalWriter.newest(assessment)
        .flatMap(r -> request.data().history().version(r.version()))
        .or(() -> request.data().history().on(Civil.dayOf(request.now())))
        .orElseThrow();
  }

  private List<CaseView.MeetingLink> links(String id) {
    return request.data().isNew(id)
        ? List.of()
        : request.tx().meetings().ofCase(p(), id).stream()
            .filter(its -> !its.meeting().calledOff())
            .map(this::link)
            .toList();
  }

  private CaseView.MeetingLink link(MeetingOfCase it) {
    return new CaseView.MeetingLink(
        it.meeting().body(),
        request.bodyName(it.meeting().body()),
        it.meeting().meeting(),
        it.item().item(),
        it.item().review().orElse(""),
        it.item().step().orElse(""),
        it.meeting().starts(),
        request.data().calendar().closed(Civil.dayOf(it.meeting().startsAt())));
  }

  /** Returns the view of an accessible case, either now or as known at an instant. */
  public CaseView ofCase(Request.Opened opened, Optional<Instant> knownAt) {
    Assessment whole =
        knownAt.map(at -> Engine.assess(opened.caseFile(), at, at)).orElse(opened.assessment());
    return ofCase(opened.row().id(), opened.journal(), whole, opened.assessment());
  }
}
