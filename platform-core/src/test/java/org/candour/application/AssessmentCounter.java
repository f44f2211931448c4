package org.candour.application;

import static net.bytebuddy.matcher.ElementMatchers.is;
import static net.bytebuddy.matcher.ElementMatchers.named;

import java.lang.instrument.Instrumentation;
import java.util.concurrent.atomic.AtomicInteger;
import net.bytebuddy.agent.ByteBuddyAgent;
import net.bytebuddy.agent.builder.AgentBuilder;
import net.bytebuddy.agent.builder.AgentBuilder.RedefinitionStrategy;
import net.bytebuddy.agent.builder.ResettableClassFileTransformer;
import net.bytebuddy.asm.Advice;
import org.candour.engine.cases.CaseAssessor;

/** Counts how often a case is assessed, from any call site. */
public final class AssessmentCounter {
  /** Public because the counting code is injected into the engine's own class. */
  public static final AtomicInteger MADE = new AtomicInteger();

  private AssessmentCounter() {}

  public static int during(Runnable work) {
    Instrumentation running = ByteBuddyAgent.install();
    ResettableClassFileTransformer counting =
        new AgentBuilder.Default()
            .disableClassFormatChanges()
            .with(RedefinitionStrategy.RETRANSFORMATION)
            .type(is(CaseAssessor.class))
            .transform(
                (assessor, type, loader, module, domain) ->
                    assessor.visit(Advice.to(CountingAdvice.class).on(named("assess"))))
            .installOn(running);
    try {
      MADE.set(0);
      work.run();
      return MADE.get();
    } finally {
      counting.reset(running, RedefinitionStrategy.RETRANSFORMATION);
    }
  }

  private static final class CountingAdvice {
    @Advice.OnMethodEnter
    static void enter() {
      MADE.incrementAndGet();
    }
  }
}
