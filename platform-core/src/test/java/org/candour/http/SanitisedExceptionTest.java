package org.candour.http;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import org.candour.application.common.store.WriteConflictException;
import org.candour.persistence.sql.SqlFailureException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A logged exception")
class SanitisedExceptionTest {
  private static String logged(Throwable thrown) {
    StringWriter all = new StringWriter();
    SanitisedException.of(thrown).printStackTrace(new PrintWriter(all, true));
    return all.toString();
  }

  @Test
  void omits_input_quoted_by_the_database_or_a_library() {
    String logged =
        logged(
            new IllegalStateException(
                "could not write Larch",
                new SQLIntegrityConstraintViolationException(
                    "Duplicate entry 'dudley-Larch' for key 'PRIMARY'", "23000", 1062)));
    assertFalse(logged.contains("Larch"), logged);
    assertTrue(logged.contains("java.lang.IllegalStateException"), logged);
    assertTrue(logged.contains("SQLIntegrityConstraintViolationException"), logged);
    assertTrue(logged.contains("SanitisedExceptionTest.omits_input"), logged);
  }

  @Test
  void omits_that_input_from_our_own_messages_too() {
    SQLException refused = new SQLException("Incorrect value: 'Larch' for column 'person'");
    assertFalse(logged(new SqlFailureException(refused)).contains("Larch"));
    assertTrue(logged(new WriteConflictException("was first", refused)).contains("was first"));
  }

  @Test
  void keeps_jvm_messages_that_only_describe_the_code() {
    String logged = logged(new NullPointerException("Cannot invoke \"String.length()\""));
    assertTrue(logged.contains("Cannot invoke \"String.length()\""), logged);
  }

  @Test
  void stops_at_a_cyclic_cause_chain() {
    Exception first = new Exception("one");
    Exception other = new Exception("other", first);
    first.initCause(other);
    assertTrue(logged(other).contains("java.lang.Exception"));
  }
}
