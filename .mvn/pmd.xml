<?xml version="1.0" encoding="UTF-8"?>
<ruleset name="RingSim" xmlns="http://pmd.sourceforge.net/ruleset/2.0.0">
  <description>The rules for main code that the full tier checks, beside those of Error Prone.</description>

  <rule name="NestedConditionalOperator" language="java" class="net.sourceforge.pmd.lang.rule.xpath.XPathRule"
        message="This conditional operator is nested in another one; use if, switch, or a named variable or method.">
    <properties>
      <property name="xpath" value="//ConditionalExpression[ancestor::ConditionalExpression]"/>
    </properties>
  </rule>
  <rule ref="category/java/bestpractices.xml/PreserveStackTrace"/>
  <rule ref="category/java/codestyle.xml/UnnecessaryFullyQualifiedName"/>
</ruleset>
