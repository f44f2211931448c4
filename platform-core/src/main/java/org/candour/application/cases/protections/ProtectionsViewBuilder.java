package org.candour.application.cases.protections;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.CaseViewBuilder;
import org.candour.application.cases.carriers.DirectCopies;
import org.candour.application.cases.protections.ProtectionsView.SourceState;
import org.candour.application.common.referral.ReferralAccess;
import org.candour.application.common.referral.UnacceptedReferral;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.request.RequestContext.OpenedCase;
import org.candour.application.common.store.referral.PublicReferralRepository;
import org.candour.application.common.store.referral.PublicReferralRow;
import org.candour.application.common.store.referral.ReferralAccessRepository;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.ProtectionEvent.Ground;
import org.candour.domain.journal.ProtectionEvent.Origin;
import org.candour.domain.journal.ProtectionEvent.ProtectionCarried;
import org.candour.domain.journal.ProtectionKey;
import org.candour.domain.journal.RetentionEvent;
import org.candour.engine.protections.CaseProtection;
import org.candour.engine.protections.CaseProtections;
import org.candour.engine.validation.Journal;

/**
 * Builds the view of a case's protections. It names the source of a copy only to someone who can
 * open that source.
 *
 * <p>It finds the case's copies from their {@code copied-from:} rows in {@code case_party}, so it
 * loads only that case, its sources and its direct copies.
 */
record ProtectionsViewBuilder(RequestContext request, OpenedCase opened) {

  ProtectionsView build() {
    CaseProtections protections = CaseProtections.in(opened.caseFile().journal());
    if (protections.all().isEmpty()) {
      return new ProtectionsView(opened.row().reference(), List.of());
    }
    CaseView view = new CaseViewBuilder(request).ofCase(opened);
    ProtectionWording wording = new ProtectionWording(request, view);
    Function<ProtectionKey, List<DirectCopies.Copy>> copies =
        new DirectCopies(request).from(opened.row().id());
    return new ProtectionsView(
        opened.row().reference(),
        protections.all().stream()
            .map(
                protection ->
                    row(protections, protection, view, wording, copies.apply(protection.key())))
            .toList());
  }

  private ProtectionsView.Row row(
      CaseProtections protections,
      CaseProtection protection,
      CaseView view,
      ProtectionWording wording,
      List<DirectCopies.Copy> copies) {
    EntryMetadata set = protection.setBy().metadata();
    Map<String, ProtectionsView.Copy> open = new TreeMap<>();
    Set<String> closed = new HashSet<>();
    for (DirectCopies.Copy copy : copies) {
      String reference = copy.row().reference();
      if (request.hasAccess(copy.row().id())) {
        Ground ground = copy.protections().sourcesOf(copy.protection()).get(0).ground();
        open.putIfAbsent(reference, new ProtectionsView.Copy(reference, ground));
      } else {
        closed.add(reference);
      }
    }
    List<ProtectionsView.Home> homes = wording.homes(protections.homesOf(protection));
    return new ProtectionsView.Row(
        protection.key(),
        wording.subject(protection),
        wording.hidden(protection) + wording.whyHidden(protection, homes),
        ProtectionWording.hiddenFrom(protection.key()),
        protection.isCopy()
            ? Optional.empty()
            : Optional.of(request.data().nameOf(set.by().person())),
        set.recorded(),
        protections.sourcesOf(protection).stream()
            .map(carried -> source(protection, carried))
            .distinct()
            .toList(),
        phrases(protections, protection, view),
        protections.isChecked(protection),
        List.copyOf(open.values()),
        closed.size(),
        homes);
  }

  private static List<ProtectionsView.Phrase> phrases(
      CaseProtections protections, CaseProtection protection, CaseView view) {
    Journal visible = Journal.of(view.history());
    return protections.phrasesOf(protection).stream()
        .map(
            phrase ->
                new ProtectionsView.Phrase(
                    phrase.text(),
                    phrase.appearances().stream()
                        .flatMap(sequence -> visible.find(sequence).stream())
                        .map(
                            known ->
                                new ProtectionsView.Appearance(
                                    known.sequence(), view.formatter().title(known.entry())))
                        .toList(),
                    phrase.canAllow(),
                    phrase.allowed(),
                    protections.isAlsoCovered(protection, phrase),
                    protections.isChecked(protection, phrase)))
        .toList();
  }

  private ProtectionsView.Source source(CaseProtection copy, ProtectionCarried carried) {
    String id = carried.source().id();
    ProtectionKey original = CaseProtections.original(copy, carried);
    boolean isReferral = carried.source().origin() == Origin.REFERRAL;
    Optional<ProtectionsView.Source> named =
        isReferral
            ? request
                .repository(PublicReferralRepository.class)
                .find(request.partnership(), id)
                .filter(row -> ReferralAccess.of(request).mayRead(row, request.person()))
                .map(
                    row ->
                        new ProtectionsView.Source(
                            Optional.of(id), true, carried.ground(), stateOf(row, original)))
            : request
                .caseById(id)
                .flatMap(request::open)
                .map(
                    from ->
                        new ProtectionsView.Source(
                            Optional.of(from.row().reference()),
                            false,
                            carried.ground(),
                            stateOf(from, original)));
    return named.orElseGet(
        () ->
            new ProtectionsView.Source(
                Optional.empty(), false, carried.ground(), SourceState.HIDDEN));
  }

  private static SourceState stateOf(OpenedCase source, ProtectionKey original) {
    Journal journal = source.caseFile().journal();
    if (journal.active(RetentionEvent.RetentionEnded.class).findAny().isPresent()) {
      return SourceState.ERASED;
    }
    if (CaseProtections.in(journal).find(original).isEmpty()) {
      return SourceState.LIFTED;
    }
    return source.assessment().closure().isPresent() || source.assessment().concluded()
        ? SourceState.CLOSED
        : SourceState.IN_FORCE;
  }

  private SourceState stateOf(PublicReferralRow source, ProtectionKey original) {
    Optional<UnacceptedReferral> referral = UnacceptedReferral.of(request, source);
    if (referral.isEmpty()) {
      return source.state() == PublicReferralRow.State.ACCEPTED
          ? SourceState.CLOSED
          : SourceState.ERASED;
    }
    boolean inForce =
        CaseProtections.in(referral.get().caseFile().journal()).find(original).isPresent()
            || request
                .repository(ReferralAccessRepository.class)
                .ownConflicts(request.partnership())
                .stream()
                .anyMatch(
                    own ->
                        own.referral().equals(source.reference())
                            && ProtectionKey.conflict(own.person()).equals(original));
    return inForce ? SourceState.IN_FORCE : SourceState.LIFTED;
  }
}
