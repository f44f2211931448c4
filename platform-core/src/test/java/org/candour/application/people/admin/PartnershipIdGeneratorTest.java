package org.candour.application.people.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.candour.application.common.store.admin.SandboxId;
import org.candour.domain.tenancy.PartnershipId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The id of a new partnership")
class PartnershipIdGeneratorTest {
  @Test
  @DisplayName("is also generated for a name that ends like a sandbox id")
  void namedLikeASandbox() {
    assertEquals("brooksandbox", idOf("Brook Sandbox"));
    assertEquals("brooksandbox", idOf("Brook Sandbox Partnership"));
    assertEquals("brook-sandbox-2-2", idOf("Brook Sandbox 2"));
    assertEquals("sandbox", idOf("Sandbox"));
  }

  private static String idOf(String name) {
    List<PartnershipId> tried = new ArrayList<>();
    return PartnershipIdGenerator.of(
            name,
            id -> {
              tried.add(id);
              assertTrue(tried.size() < 10, tried::toString);
              return SandboxId.isSandbox(id);
            })
        .value();
  }
}
