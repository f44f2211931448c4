package org.candour.persistence;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.candour.proof.Verify;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("Audit trail verification while the service is running")
class CheckBesideServiceTest {
  @Test
  void finds_no_fault_in_a_head_that_is_signed_meanwhile(TestStore db) {
    Ledger ledger = Ledger.on(db);
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    PrintStream signsAtEachLine =
        new PrintStream(said, true, UTF_8) {
          @Override
          public void println(String line) {
            super.println(line);
            ledger.openCase();
            ledger.seal();
          }
        };
    int found =
        RecordCheck.run(
            db.server().database(),
            DatabaseServer.RUNTIME,
            DatabaseServer.RUNTIME_PASSWORD,
            ledger.p + "," + ledger.p,
            ledger.folder,
            signsAtEachLine);
    assertEquals(Verify.HOLDS, found, () -> said.toString(UTF_8));
  }
}
