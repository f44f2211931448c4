package org.candour.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.form.Field;
import org.candour.domain.framework.Framework;
import org.candour.engine.family.FamilyFields;
import org.junit.jupiter.api.Test;

class TemplateDatesTest {
  /** Papers read the incident's date as that alone, so it must not be how a death is dated. */
  @Test
  void the_date_of_death_is_asked_apart_from_the_date_of_the_incident() {
    for (var template : TemplateCatalogue.all()) {
      Framework framework = template.framework();

      assertThat(framework.factMeaning(Meaning.INCIDENT_DATE).orElseThrow().label())
          .doesNotContain("death");
      assertThat(FamilyFields.ofSubject(framework, framework.caseTypes(), Facts.none()))
          .extracting(Field::id)
          .contains(FamilyFields.DIED_ON);
    }
  }
}
