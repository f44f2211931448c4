package org.candour.casework.policy;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.casework.policy.VersionView.Stands;
import org.candour.casework.request.PolicyTexts;
import org.candour.casework.store.policy.PolicyText;

/** Analyses how upcoming versions affect each other's changes. */
record VersionsAhead(List<VersionView> all, PolicyTexts texts) {

  private Optional<VersionView> version(int number) {
    return all.stream().filter(one -> one.version() == number).findFirst();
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
  List<Undoing> undoing(int basedOn, PolicyText text, LocalDate from) {
    Optional<String> base = text(basedOn);
    return all.stream()
        .filter(one -> one.stands() == Stands.SCHEDULED && one.from().isAfter(from))
        .filter(one -> base.isPresent() && one.version() != basedOn)
        .map(
            one ->
                new Undoing(
                    one.version(),
                    one.from(),
                    texts.undone(
                        base.orElseThrow(), text.text(), text(one.version()).orElseThrow())))
        .filter(one -> !one.changes().isEmpty())
        .sorted(Comparator.comparing(Undoing::from))
        .toList();
  }

  /**
   * Returns the changes that survive a version's withdrawal because versions based on it contain
   * them.
   */
  List<Kept> keep(VersionView withdrawn) {
    return all.stream()
        .filter(one -> one.isAhead() && one.madeFrom() == withdrawn.version())
        .flatMap(one -> kept(withdrawn, one).stream())
        .toList();
  }

  /** Returns the changes that an upcoming version inherits from a withdrawn base. */
  Optional<Kept> keptIn(VersionView ahead) {
    return Optional.of(ahead)
        .filter(VersionView::isAhead)
        .flatMap(one -> version(one.madeFrom()))
        .filter(one -> one.stands() == Stands.WITHDRAWN)
        .flatMap(one -> kept(one, ahead));
  }

  private Optional<Kept> kept(VersionView withdrawn, VersionView ahead) {
    int before = ahead.basedOn() == withdrawn.version() ? withdrawn.basedOn() : ahead.basedOn();
    return text(before)
        .map(
            base ->
                new Kept(
                    withdrawn.version(),
                    ahead.version(),
                    ahead.from(),
                    texts.kept(
                        base,
                        text(withdrawn.version()).orElseThrow(),
                        text(ahead.version()).orElseThrow())))
        .filter(its -> !its.changes().isEmpty());
  }
}
