package org.candour.application.cases.referral;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.files.ReferralFileStore;
import org.candour.application.cases.links.LinkedCase;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.referral.ReferralEvents;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.criteria.Value;
import org.candour.domain.pathway.Paper;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.EventTime;
import org.candour.engine.cases.JoiningRules;
import org.candour.engine.cases.ReferralValidator;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.contacts.Contacts;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.protections.PersonMarks;
import org.candour.engine.protections.PersonWarnings;
import org.candour.engine.referrals.CaseReferral;
import org.candour.engine.referrals.ReferredPerson;
import org.candour.engine.validation.Journal;

/**
 * The referral of a case that could join another, as the business unit reads it.
 *
 * @param files the case's files
 */
public record DuplicateReferral(CaseView view, List<FileView> files) {
  /** Whether the reader can add the case's referral to another case. */
  public static boolean canJoin(CaseView view) {
    return LinkedCase.canLink(view) && obstacle(view).isEmpty();
  }

  /** Returns why the case cannot join another; empty if it can. */
  public static Optional<Reason> obstacle(CaseView view) {
    return JoiningRules.obstacle(view.assessment(), view.referrals());
  }

  static DuplicateReferral of(RequestContext request, RequestContext.OpenedCase opened) {
    CaseView view = CaseService.currentView(request, opened);
    return new DuplicateReferral(view, FileView.attachedBy(request, view.id(), view.history()));
  }

  private CaseReferral referral() {
    return view.referrals().all().get(0);
  }

  public EventTime received() {
    return referral().received();
  }

  /** Returns its answers, without any that have been erased. */
  public SentReferral sent() {
    return sent(List.of());
  }

  SentReferral sent(List<FileView> copies) {
    ReferralCommand.Refer held = ReferralEvents.asSent(referral());
    ReferralCommand.ReferredFamily family = held.family().orElseThrow();
    Map<Integer, Map<String, Value>> subjects = new HashMap<>(family.subjects());
    subjects.replaceAll((index, facts) -> unerased(facts));
    Map<String, Value> answers = unerased(held.answers());
    answers.remove(ReferralValidator.WHY);
    return new SentReferral(
        new ReferralCommand.Refer(
            held.type(),
            held.agency(),
            unerased(held.facts()),
            answers,
            Optional.of(
                new ReferralCommand.ReferredFamily(
                    unerased(family.subject()),
                    family.relatives().stream().map(DuplicateReferral::unerased).toList(),
                    subjects))),
        referral().framework(),
        copies);
  }

  private static Map<String, Value> unerased(Map<String, Value> answers) {
    Map<String, Value> left = new HashMap<>(answers);
    left.values().removeIf(Value.Erased.class::isInstance);
    return left;
  }

  /** Returns the files that go with it, oldest first. */
  List<FileView> filesToCopy() {
    return files.stream()
        .filter(
            file ->
                file.state() == FileView.State.OPENS
                    || file.state() == FileView.State.BEING_CHECKED)
        .filter(
            file -> file.agency().isEmpty() && file.file().length() <= ReferralFileStore.MAX_BYTES)
        .filter(file -> file.of().map(key -> key.step().equals(Paper.REFERRAL)).orElse(true))
        .sorted(Comparator.comparingLong(FileView::sequence))
        .toList();
  }

  /** Names the people and files that are no part of the referral, and stay in the closed case. */
  public List<String> leftBehind() {
    List<FileView> copied = filesToCopy();
    return Stream.concat(
            addedSince().map(view.family()::nameWithRelationship),
            files.stream()
                .filter(file -> file.state() != FileView.State.ERASED && !copied.contains(file))
                .map(FileView::name))
        .toList();
  }

  private Stream<FamilyMember> addedSince() {
    Family referred = sent().family();
    return view.family().members().stream()
        .filter(member -> referred.member(member.id()).isEmpty());
  }

  /** Returns those who were added after the referral, and were given a warning in this case. */
  List<FamilyMember> warnedOutsideReferral() {
    return addedSince()
        .filter(member -> PersonMarks.DETAILS.stream().anyMatch(marks(member.id())::isOriginal))
        .toList();
  }

  /** Returns the warnings that this case has recorded about the referral's people since it came. */
  List<PublicReferralCommand.ContactWarning> laterWarnings() {
    Contacts contacts = Contacts.of(Journal.of(view.history()), view.frameworks().meanings());
    List<PublicReferralCommand.ContactWarning> warnings = new ArrayList<>();
    for (ReferredPerson person : sent().people()) {
      PersonMarks marks = marks(person.id());
      PersonWarnings given = PersonWarnings.NONE.after(person.details());
      var warning =
          new PublicReferralCommand.ContactWarning(
              PublicReferralCommand.PersonChoice.idAt(person.position()),
              marks.isOriginal(FamilyFields.DO_NOT_CONTACT)
                  && !given.inForce().contains(FamilyFields.DO_NOT_CONTACT),
              contacts
                  .person(person.id())
                  .filter(contact -> marks.isOriginal(ContactFields.SAFETY_WARNING))
                  .flatMap(contact -> contact.detail(ContactFields.SAFETY_WARNING)),
              Optional.of(marks.has(FamilyFields.HIDE_ADDRESS)));
      if (warning.warns()
          || (marks.isOriginal(FamilyFields.HIDE_ADDRESS) && !given.hidesAddress())) {
        warnings.add(warning);
      }
    }
    return warnings;
  }

  /** Whether the case has come to hide the address of someone in the referral. */
  public boolean hidesAddress() {
    return laterWarnings().stream().anyMatch(PublicReferralCommand.ContactWarning::hidesAddress);
  }

  private PersonMarks marks(String member) {
    return new PersonMarks(Journal.of(view.history()), member);
  }
}
