package org.candour.engine.people;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.candour.domain.body.Organisation;
import org.junit.jupiter.api.Test;

class DirectoryNamesTest {
  private static Organisation school(String id, String name) {
    return new Organisation(id, "education", name, "", Optional.empty(), Optional.empty(), false);
  }

  @Test
  void finds_a_school_by_its_usual_shorter_name_but_never_another_school() {
    Directory directory =
        new Directory(
            List.of(school("a", "St Bede's Primary School"), school("b", "The Oaks School")),
            List.of());

    assertThat(directory.named("St Bedes Primary").map(Organisation::id)).contains("a");
    assertThat(directory.named("Saint Bede’s primary school").map(Organisation::id)).contains("a");
    assertThat(directory.named("Oaks School").map(Organisation::id)).contains("b");
    assertThat(List.of("St Bede's", "St Bede's High School", "The Oaks"))
        .allMatch(name -> directory.named(name).isEmpty());
  }
}
