package org.candour.application.policy;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.policytext.PolicyTextService;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.policy.VersionView.Status;

/** Analyses how upcoming versions affect each other's changes. */
record UpcomingVersions(List<VersionView> all, PolicyTextService texts) {

  private Optional<VersionView> version(int number) {
    return all.stream().filter(versionView -> versionView.version() == number).findFirst();
  }

  private Optional<String> text(int number) {
    return version(number).flatMap(VersionView::policy).map(PolicyText::text);
  }

  /**
   * Returns the later scheduled versions that lack a text's changes and so would revert them.
   *
   * @param basedOn the version against which the changes are measured
   * @param from the text's effective date
   */
  List<RevertingVersion> revertingVersions(int basedOn, PolicyText text, LocalDate from) {
    Optional<String> base = text(basedOn);
    return all.stream()
        .filter(
            versionView ->
                versionView.status() == Status.SCHEDULED && versionView.from().isAfter(from))
        .filter(versionView -> base.isPresent() && versionView.version() != basedOn)
        .map(
            versionView ->
                new RevertingVersion(
                    versionView.version(),
                    versionView.from(),
                    texts.revertedChanges(
                        base.orElseThrow(),
                        text.text(),
                        text(versionView.version()).orElseThrow())))
        .filter(revertingVersion -> !revertingVersion.changes().isEmpty())
        .sorted(Comparator.comparing(RevertingVersion::from))
        .toList();
  }

  /**
   * Returns the changes that survive a version's withdrawal because versions based on it contain
   * them.
   */
  List<InheritedChanges> survivingChanges(VersionView withdrawn) {
    return all.stream()
        .filter(
            versionView -> versionView.isAhead() && versionView.madeFrom() == withdrawn.version())
        .flatMap(versionView -> inherited(withdrawn, versionView).stream())
        .toList();
  }

  /** Returns the changes that an upcoming version inherits from a withdrawn base. */
  Optional<InheritedChanges> inheritedChanges(VersionView ahead) {
    return Optional.of(ahead)
        .filter(VersionView::isAhead)
        .flatMap(versionView -> version(versionView.madeFrom()))
        .filter(versionView -> versionView.status() == Status.WITHDRAWN)
        .flatMap(versionView -> inherited(versionView, ahead));
  }

  private Optional<InheritedChanges> inherited(VersionView withdrawn, VersionView ahead) {
    int before = ahead.basedOn() == withdrawn.version() ? withdrawn.basedOn() : ahead.basedOn();
    return text(before)
        .map(
            base ->
                new InheritedChanges(
                    withdrawn.version(),
                    ahead.version(),
                    ahead.from(),
                    texts.kept(
                        base,
                        text(withdrawn.version()).orElseThrow(),
                        text(ahead.version()).orElseThrow())))
        .filter(inheritedChanges -> !inheritedChanges.changes().isEmpty());
  }
}
