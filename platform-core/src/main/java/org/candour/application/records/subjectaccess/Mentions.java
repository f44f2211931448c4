package org.candour.application.records.subjectaccess;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.identifiers.Hit;
import org.candour.application.common.identifiers.IdentifierKind;
import org.candour.application.common.identifiers.IdentifierSearch;
import org.candour.application.common.identifiers.IndexedText;
import org.candour.engine.matching.WordIndex;

/**
 * Finds the requester in one record, with the searches that an erasure uses. Where the record has
 * them as one of its people, any part of their details counts, such as a first name. A word that is
 * also someone else's there does not.
 */
final class Mentions {
  private final Requester requester;
  private final PeopleInRecord people;
  private final IdentifierSearch own;
  private final IdentifierSearch others;

  Mentions(Requester requester, PeopleInRecord people) {
    this.requester = requester;
    this.people = people;
    this.own = new IdentifierSearch(people.own());
    this.others = new IdentifierSearch(people.others());
  }

  /** Whether the requester is one of the record's people. */
  boolean isRecorded() {
    return !people.ids().isEmpty();
  }

  boolean isOwn(RecordLine line) {
    return people.isOwn(line.topics());
  }

  boolean matches(String text) {
    return excerpt(text).isPresent();
  }

  /** Returns the text around the first match. */
  Optional<String> excerpt(String text) {
    return requester
        .query()
        .excerpt(text)
        .or(
            () ->
                byDetail(text)
                    .map(
                        hit ->
                            PersonQuery.excerpt(text, new WordIndex.Span(hit.start(), hit.end()))));
  }

  private Optional<Hit> byDetail(String text) {
    if (!isRecorded() && requester.details().names().isEmpty()) {
      return Optional.empty();
    }
    IndexedText indexed = new IndexedText(text);
    List<Hit> hits = new ArrayList<>(own.in(indexed));
    hits.addAll(requester.search().in(indexed));
    if (hits.isEmpty()) {
      return Optional.empty();
    }
    List<Hit> explained = others.in(indexed);
    WordIndex words = new WordIndex(text);
    List<Hit> colleagues =
        requester.colleagues().stream()
            .flatMap(name -> words.findPhrase(name).stream())
            .map(at -> new Hit(at.start(), at.end(), IdentifierKind.NAME))
            .toList();
    return hits.stream()
        .filter(hit -> explained.stream().noneMatch(other -> other.explains(hit)))
        .filter(hit -> colleagues.stream().noneMatch(name -> name.covers(hit) && !name.equals(hit)))
        .min(Comparator.comparingInt(Hit::start));
  }
}
