package com.example;

import org.springframework.data.cassandra.repository.CassandraRepository;

interface Orders extends CassandraRepository<Order, String> {}
