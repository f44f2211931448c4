package org.candour.config.builder;

import static org.assertj.core.api.Assertions.assertThat;

import org.candour.domain.body.Agency;
import org.junit.jupiter.api.Test;

class NamesFormTest {
  private final Author author = Author.ofTemplate();

  @Test
  void renames_and_adds_organisations_in_one_save() {
    author.save(
        "agencies",
        "agencies.council.name: Aldermere Council",
        "agencies.hospitals.name: St Anne's",
        "new-agencies.2.name: Probation");
    assertThat(author.framework().agencies().values())
        .extracting(Agency::name)
        .hasSize(8)
        .contains("Aldermere Council", "St Anne's", "Probation");
    assertThat(author.value("agencies.council.is")).contains("local-authority");
  }

  @Test
  void refuses_an_empty_or_repeated_name_at_its_row() {
    assertThat(
            author.errors(
                "agencies",
                "agencies.council.name: ",
                "new-agencies.1.name: hospitals",
                "new-agencies.2.name: Ofsted"))
        .extracting(error -> error.substring(0, error.indexOf(':')))
        .containsExactly("agencies.council.name", "new-agencies.1.name", "new-agencies.2.name");
  }

  @Test
  void changes_only_the_roles_that_were_edited() {
    assertThat(author.submit("posts").text()).isEqualTo(author.policy().yaml());
    author.save("posts", "new-posts.1.name: Designated nurse");
    assertThat(author.framework().posts()).containsKey("designated-nurse");
  }
}
