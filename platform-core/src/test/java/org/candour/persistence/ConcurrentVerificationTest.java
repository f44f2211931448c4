package org.candour.persistence;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Optional;
import org.candour.proof.Verify;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("Audit trail verification while the service is running")
class ConcurrentVerificationTest {
  @Test
  void accepts_a_tree_head_that_is_signed_concurrently(TestStore db) {
    AuditTrailFixture ledger = AuditTrailFixture.on(db);
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream signsAtEachLine =
        new PrintStream(output, true, UTF_8) {
          @Override
          public void println(String line) {
            super.println(line);
            ledger.openCase();
            ledger.signHead();
          }
        };
    int found =
        AuditTrailCheckCommand.run(
            db.server().database(),
            DatabaseServer.RUNTIME,
            DatabaseServer.RUNTIME_PASSWORD,
            ledger.partnership + "," + ledger.partnership,
            ledger.folder,
            Optional.empty(),
            signsAtEachLine);
    assertEquals(Verify.HOLDS, found, () -> output.toString(UTF_8));
  }
}
