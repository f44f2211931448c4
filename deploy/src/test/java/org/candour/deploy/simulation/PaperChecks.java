package org.candour.deploy.simulation;

import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.application.reporting.board.PaperLayout;
import org.candour.application.reporting.figures.Measure;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.PlainPassages;
import org.candour.domain.body.Agency;
import org.candour.domain.body.Register;

/**
 * Compares a board paper's figures with the tally. A table or figure that it does not know is a
 * fault.
 */
record PaperChecks(World world, Reading reading) {
  /** A numbered request to the board has a reference and a date, but no figure. */
  private static final Pattern DECISION_ASKED = Pattern.compile("\\d+\\. ");

  /**
   * The list of late work and its verdict are left to {@link LatenessChecks}. Exceptions have their
   * own tally.
   */
  void check(List<Passage> paper) {
    String heading = "";
    String chapter = "";
    for (Passage passage : paper) {
      chapter = passage instanceof Passage.Chapter next ? next.text() : chapter;
      if (chapter.equals(PaperLayout.EXCEPTIONS)) {
        continue;
      }
      if (passage instanceof Passage.Heading above) {
        heading = above.text();
      }
      if (passage instanceof Passage.Bars bars) {
        reading.expectSame(
            bars.name(),
            bars.bars().stream().map(bar -> bar.label() + " " + bar.text()),
            bars(bars.name(), heading));
      } else if (passage instanceof Passage.Table table) {
        reviews(table);
      } else if (!(passage instanceof Passage.StatusTable
          || passage instanceof Passage.Verdict
          || passage instanceof Passage.Panel
          || passage instanceof Passage.Labelled
          || passage instanceof Passage.Chapter)) {
        PlainPassages.texts(passage)
            .filter(text -> !DECISION_ASKED.matcher(text).lookingAt())
            .forEach(reading::expectSentences);
      }
    }
  }

  private Stream<String> bars(String name, String heading) {
    return switch (name) {
      case "Timeliness" ->
          Reading.frequencies(reading.ofTypeIn(Phrase.inDigits(heading)).timeliness())
              .entrySet()
              .stream()
              .map(each -> each.getKey() + " " + each.getValue());
      case "Actions completed" ->
          reading.actions().map(this::owner).distinct().flatMap(this::completedBy);
      default -> Stream.of("no such chart");
    };
  }

  private Stream<String> completedBy(String owner) {
    Reading own =
        reading.of(
            new Tally.Scope(
                owner, reading.scope().reviews(), action -> owner(action).equals(owner)));
    int all = own.counted(Phrase.EVERY_ACTION.toArray(Measure[]::new)).size();
    return all == 0
        ? Stream.empty()
        : Stream.of(owner + " " + own.counted(Measure.ACTIONS_COMPLETED).size() + " of " + all);
  }

  private String owner(TalliedAction action) {
    Register register =
        world.framework().register().agency(action.agency).isPresent()
            ? world.framework().register()
            : world
                .casework()
                .partnerships()
                .caller(world.manager())
                .orElseThrow()
                .framework()
                .register();
    return register.agencyName(
        register.agency(action.agency).flatMap(Agency::parent).orElse(action.agency));
  }

  private void reviews(Passage.Table table) {
    List<String> published =
        reading.reviews(Measure.REVIEWS_PUBLISHED).map(TalliedReview::kind).toList();
    List<String> underWay =
        reading.reviews(Measure.REVIEWS_UNDER_WAY).map(TalliedReview::kind).toList();
    Stream<List<Object>> kinds =
        Stream.concat(published.stream(), underWay.stream())
            .distinct()
            .map(
                kind ->
                    List.of(
                        kind,
                        Collections.frequency(published, kind),
                        Collections.frequency(underWay, kind)));
    reading.expectSame(
        table.name(),
        table.rows().stream(),
        Stream.concat(
            kinds, Stream.of(List.<Object>of("Total", published.size(), underWay.size()))));
  }
}
