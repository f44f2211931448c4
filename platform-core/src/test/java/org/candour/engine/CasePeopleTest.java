package org.candour.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.criteria.CaseSubject;
import org.candour.engine.family.CasePeople;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A conflict of interest carries over between two records")
class CasePeopleTest {
  /** Each record lists its subject, then its relatives. A date of birth follows a slash. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Nia Alder                 | Alder, Nia Rose/4 May 2019      | true
          Robin Alder/4 May 2019    | Robyn Alder/4 May 2019          | true
          Nia Alder/4 May 2019      | Baby Alder/4 May 2019           | true
          Nia Alder/4 May 2019      | Oli Elm; Nia Alder              | true
          Nia Alder/4 May 2019      | Oli Elm; Nia Alder/2019         | true
          Nia Alder/4 May 2019      | Nia Alder/14 May 2019           | false
          Nia Alder/4 May 2019      | Oli Elm; Nia Alder/May 2018     | false
          Nia                       | Nia                             | false
          Baby Alder                | Baby Alder                      | false
          Not known/4 May 2019      | Not known/4 May 2019            | false
          Jayden Alder/4 May 2019   | Kayden Alder/4 May 2019         | false
          Jayden Alder/4 May 2019   | Kayden Alder/4 May 2019; Jayden Alder/4 May 2019 | true
          Nia Alder; Sarah Jones    | Oli Elm; Sarah Jones/1 May 1990 | false
          Nia Alder; Sarah Jones/1990 | Oli Elm; Sarah Jones/1990     | false
          Nia Alder; Sarah Jones/1 May 1990 | Oli Elm; Sarah Jones/1 May 1990 | true
          """)
  void only_if_they_have_a_person_in_common(String first, String second, boolean carries) {
    assertThat(people(first).overlaps(people(second))).isEqualTo(carries);
    assertThat(people(second).overlaps(people(first))).isEqualTo(carries);
  }

  private static CasePeople people(String listed) {
    List<CaseSubject> all =
        Stream.of(listed.split("; "))
            .map(person -> List.of(person.split("/")))
            .map(
                parts ->
                    new CaseSubject(
                        parts.subList(0, 1),
                        parts.size() > 1 ? Optional.of(parts.get(1)) : Optional.empty()))
            .toList();
    return new CasePeople(all.subList(0, 1), all.subList(1, all.size()));
  }
}
